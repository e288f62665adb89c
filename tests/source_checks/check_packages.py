#!/usr/bin/env python3
"""check_packages.py ROOT: checks which copy of a library CMake takes, and what it says if it cannot fetch one.

The folders "system", "conda" and "own" stand in for the prefixes in which a library may be installed.
"""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(sys.argv.pop(1))
CMAKE = shutil.which("cmake")


class Project(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp()).resolve()
        self.addCleanup(shutil.rmtree, self.folder)

    def write(self, name, text):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
        return path

    def configure(self, commands, *options, **variables):
        self.write("CMakeLists.txt", f"cmake_minimum_required(VERSION 3.25)\nproject(trial NONE)\n{commands}\n")
        generator = "Ninja" if shutil.which("ninja") else "Unix Makefiles"
        return subprocess.run([CMAKE, "-B", "build", "-G", generator, *options], cwd=self.folder, check=False,
                              env=os.environ | variables, capture_output=True, encoding="utf-8")


class Search(Project):
    def install(self, *prefixes):
        for prefix in prefixes:
            self.write(f"{prefix}/lib/cmake/sample/sample-config.cmake", f"set(PREFIX {prefix})")
            self.write(f"{prefix}/lib/cmake/sample/sample-config-version.cmake",
                       "set(PACKAGE_VERSION 1)\nset(PACKAGE_VERSION_COMPATIBLE ON)")

    def found(self, *options, command="raftarium_find_package", conda=True, **variables):
        """Returns the prefix from which the project takes the library."""
        if conda:
            variables["PATH"] = f"{self.folder}/conda/bin:{os.environ['PATH']}"
        result = self.configure(f"""include("{ROOT}/cmake/find_system_package.cmake")
            set(CMAKE_SYSTEM_PREFIX_PATH "{self.folder}/system")
            {command}(sample 1 REQUIRED)
            file(WRITE found.txt ${{PREFIX}})""", *options, **variables)
        self.assertEqual(result.returncode, 0, result.stderr)
        return (self.folder / "found.txt").read_text(encoding="utf-8")

    def test_the_system_comes_before_path(self):
        self.install("system", "conda")
        self.assertEqual(self.found(), "system")

    def test_path_serves_until_the_system_has_the_library(self):
        self.install("conda")
        self.assertEqual(self.found(), "conda")
        self.assertEqual(self.found(conda=False), "conda")
        self.install("system")
        self.assertEqual(self.found(), "system")

    def test_a_build_folder_with_the_wrong_library_recovers(self):
        self.install("system", "conda")
        self.assertEqual(self.found(command="find_package"), "conda")
        self.assertEqual(self.found(conda=False), "system")

    def test_a_prefix_of_the_user_wins_and_is_remembered(self):
        self.install("system", "conda", "own")
        self.assertEqual(self.found(CMAKE_PREFIX_PATH=f"{self.folder}/own"), "own")
        self.assertEqual(self.found(), "own")

    def test_a_folder_of_the_user_wins(self):
        self.install("system", "conda")
        self.assertEqual(self.found(f"-Dsample_DIR={self.folder}/conda/lib/cmake/sample"), "conda")
        self.assertEqual(self.found(), "conda")


class Fetch(Project):
    def test_a_failure_gives_the_reason_and_the_folder_to_unpack_into(self):
        for name in ("fetch.cmake", "imgui/find_imgui.cmake"):
            self.write(f"third_party/{name}", (ROOT / "third_party" / name).read_text(encoding="utf-8"))
        git = self.write("git", "#!/bin/sh\necho 'fatal: the proxy refuses' >&2\nexit 128\n")
        git.chmod(0o755)
        commands = "include(third_party/fetch.cmake)\ninclude(third_party/imgui/find_imgui.cmake)"
        result = self.configure(commands, f"-DGIT={git}", "-DAPT_GET=")
        if result.returncode == 0:
            self.skipTest("this system has its own source of Dear ImGui")
        self.assertIn("fatal: the proxy refuses", result.stderr)

        source = pathlib.Path(next(word for word in result.stderr.split() if word.endswith("/imgui.cpp"))).parent
        self.write(source / "imgui.h", '#define IMGUI_VERSION "1.92.0"\n#define IMGUI_VERSION_NUM 19200\n')
        for name in ("imgui.cpp", "backends/imgui_impl_opengl3.cpp"):
            self.write(source / name, "")
        self.assertEqual(self.configure(commands).returncode, 0)


unittest.main()
