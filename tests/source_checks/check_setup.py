#!/usr/bin/env python3
"""check_setup.py ROOT: checks what `./dev build` does on systems that lack a tool, a package or the right to install.

A copy of the script runs with a PATH of basic commands and stand-ins, so it installs and builds nothing.
"""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(sys.argv.pop(1))
BASIC_COMMANDS = "bash cat dirname env getconf grep mktemp rm sed sort".split()


class Setup(unittest.TestCase):
    def setUp(self):
        """Begins with a user without sudo who has CMake, make, g++ and the required packages."""
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        self.bin = self.folder / "bin"
        self.bin.mkdir()
        shutil.copy(ROOT / "dev", self.folder)
        shutil.copytree(ROOT / "third_party", self.folder / "third_party")
        for name in BASIC_COMMANDS:
            (self.bin / name).symlink_to(shutil.which(name))
        for name in ("g++", "make", "apt-get"):
            self.provide(name)
        self.provide("cmake", "[[ $1 != --version ]] || echo cmake version 3.25.1")
        self.provide("id", "echo 1000")
        self.provide("dpkg-query", "sed 's/ *#.*//; s/$/ installed/' third_party/packages.txt")

    def provide(self, name, script=""):
        path = self.bin / name
        path.write_text(f'#!{self.bin}/bash\necho "{name} $*" >>calls\n{script}\n', encoding="utf-8")
        path.chmod(0o755)

    def run_dev(self, **variables):
        result = subprocess.run([self.bin / "bash", "dev", "build"], cwd=self.folder, text=True, capture_output=True,
                                env={"PATH": str(self.bin), **variables}, check=False)
        return result, (self.folder / "calls").read_text(encoding="utf-8")

    def expect_build(self, **variables):
        result, calls = self.run_dev(**variables)
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertIn("cmake --build", calls)
        return calls

    def expect_refusal(self, pattern):
        result, calls = self.run_dev()
        self.assertEqual(result.returncode, 1)
        self.assertRegex(result.stderr, rf"\Adev: .*{pattern}.*\n\Z")
        self.assertNotRegex(calls, "apt-get|--preset|--build")

    def test_builds_without_optional_tools(self):
        self.assertIn("-G Unix Makefiles -DCMAKE_CXX_COMPILER=g++ -DCMAKE_C_COMPILER=gcc", self.expect_build())

    def test_builds_if_sudo_refuses(self):
        self.provide("sudo", "exit 1")
        self.assertNotRegex(self.expect_build(), "apt-get|sudo (?!-n)")

    def test_builds_without_dpkg(self):
        (self.bin / "dpkg-query").unlink()
        (self.bin / "apt-get").unlink()
        self.expect_build()

    def test_builds_with_uutils_in_any_locale(self):
        """Their sort follows the locale, which ignores punctuation, and their comm compares bytes."""
        (self.bin / "sort").unlink()
        self.provide("sort", f'[[ $LC_ALL == C ]] || set -- -d -f "$@"; LC_ALL=C exec {shutil.which("sort")} "$@"')
        self.provide("comm", f'LC_ALL=C exec {shutil.which("comm")} --check-order "$@"')
        packages = "libc-bin libcap2 $(sed 's/#.*//' third_party/packages.txt)"
        self.provide("dpkg-query", rf"printf '%s installed\n' {packages}")
        self.expect_build(LANG="en_US.UTF-8")

    def test_leaves_the_locale_to_the_programs_that_it_starts(self):
        self.provide("cmake", 'echo "locale: $LC_ALL, $LANG" >>calls')
        self.assertIn("locale: , zh_CN.UTF-8", self.expect_build(LANG="zh_CN.UTF-8"))

    def test_uses_clang_only_if_it_links(self):
        self.provide("clang++")
        self.assertNotIn("COMPILER=g++", self.expect_build())
        self.provide("clang++", "exit 1")
        self.assertIn("COMPILER=g++", self.expect_build())

    def test_installs_unless_that_is_switched_off(self):
        self.provide("id", "echo 0")
        self.provide("dpkg-query")
        self.assertNotIn("apt-get", self.expect_build(RAFTARIUM_INSTALL="0"))
        self.assertRegex(self.expect_build(), "(?s)install .* libfmt-dev .*install .* ccache")

    def test_updates_the_package_lists_once(self):
        self.provide("id", "echo 0")
        self.provide("dpkg-query")
        calls = self.expect_build()
        self.assertGreater(calls.count(" install "), 1)
        self.assertEqual(calls.count(" update\n"), 1)

    @unittest.skipUnless(shutil.which("clang++"), "only clang++ refuses a stale precompiled header")
    def test_removes_a_precompiled_header_only_after_its_source_was_upgraded(self):
        compiler = shutil.which("clang++")
        self.provide("clang++", f'[[ $1 != -cc1 ]] || exec "{compiler}" "$@"')
        source = self.folder / "library.h"
        source.write_text("int old_name();\n", encoding="utf-8")
        precompiled = self.folder / "build/CMakeFiles/headers.dir/cmake_pch.hxx.pch"
        precompiled.parent.mkdir(parents=True)
        subprocess.run([compiler, "-std=c++20", "-x", "c++-header", source, "-o", precompiled], check=True)
        self.expect_build()
        self.assertTrue(precompiled.exists())
        source.write_text("int another_name();\n", encoding="utf-8")
        os.utime(source, (0, 0))
        self.expect_build()
        self.assertFalse(precompiled.exists())

    def test_refuses_an_old_cmake_before_it_installs(self):
        self.provide("id", "echo 0")
        self.provide("cmake", "echo cmake version 3.22.1")
        self.expect_refusal("CMake 3.22.1, expected 3.25")
        (self.bin / "cmake").unlink()
        self.provide("apt-cache", "echo '  Candidate: 3.22.1-1ubuntu1'")
        self.expect_refusal("expected 3.25")

    def test_refuses_without_a_compiler(self):
        self.provide("g++", "exit 1")
        self.expect_refusal(r"install g\+\+ 12")

    def test_names_the_libraries_that_it_may_not_install(self):
        self.provide("dpkg-query")
        self.expect_refusal("apt-get install .* libfmt-dev")


unittest.main()
