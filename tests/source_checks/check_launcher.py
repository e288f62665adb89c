#!/usr/bin/env python3
"""check_launcher.py BUILD_FOLDER: checks that precompiled headers do not defeat the compiler cache.

By default, a cache skips the units that use precompiled headers. This configures the project again in a temporary
folder, with the tools and libraries of BUILD_FOLDER, and compiles nothing.
"""
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

CACHE = pathlib.Path(sys.argv.pop(1), "CMakeCache.txt").read_text(encoding="utf-8")
ENTRIES = re.findall(r"^(\w[^:\n]*):(\w+)=(.*)$", CACHE, re.MULTILINE)  # name, type and value
VALUES = {name: value for name, _, value in ENTRIES}
# These get their defaults, so that the preset and the settings of the user who runs the test do not decide its result.
RESET = re.compile(r"CMAKE_(BUILD_TYPE|DISABLE_PRECOMPILE_HEADERS|\w+_COMPILER_LAUNCHER)"
                   r"|RAFTARIUM_(UNITY_BUILD|PGO)")


def build_rules(*options, **variables):
    """Returns the text of the rules that CMake generates for Ninja or make."""
    inherited = [f"-D{name}:{kind}={value}" for name, kind, value in ENTRIES
                 if kind not in ("INTERNAL", "STATIC") and not RESET.fullmatch(name)]
    environment = {name: value for name, value in os.environ.items() if not RESET.fullmatch(name)}
    with tempfile.TemporaryDirectory() as folder:
        command = [VALUES["CMAKE_COMMAND"], "-S", VALUES["CMAKE_HOME_DIRECTORY"], "-B", folder,
                   "-G", VALUES["CMAKE_GENERATOR"], "--no-warn-unused-cli", *inherited, "-DBUILD_TESTING=OFF", *options]
        subprocess.run(command, env={**environment, **variables}, stdout=subprocess.DEVNULL, check=True)
        files = [file for name in ("*.ninja", "build.make") for file in pathlib.Path(folder).rglob(name)]
        return "".join(file.read_text(encoding="utf-8") for file in files)


def uses_precompiled_headers(*options, **variables):
    return "cmake_pch" in build_rules(*options, **variables)


class Launcher(unittest.TestCase):
    def test_units_share_headers_by_default(self):
        self.assertTrue(uses_precompiled_headers())

    def test_they_do_not_with_a_launcher_from_an_option(self):
        self.assertFalse(uses_precompiled_headers("-DCMAKE_CXX_COMPILER_LAUNCHER=env"))

    def test_they_do_not_with_a_launcher_from_the_environment(self):
        self.assertFalse(uses_precompiled_headers(CMAKE_CXX_COMPILER_LAUNCHER="env"))

    @unittest.skipIf(VALUES["CCACHE"].endswith("NOTFOUND"), "ccache is not installed")
    def test_our_launcher_keeps_the_units_of_a_debug_build(self):
        rules = build_rules("-DCMAKE_BUILD_TYPE=Debug", "-DRAFTARIUM_UNITY_BUILD=OFF")
        self.assertTrue("CCACHE_SLOPPINESS=pch_defines" in rules)  # assertIn would print all the rules


unittest.main()
