#!/usr/bin/env python3
"""check_launcher.py CMAKE OPTION…: checks that a user's own compiler cache can keep every unit of the default build.

A cache skips the units that use precompiled headers. This configures the project with the given command, and compiles nothing.
"""
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

CONFIGURE = sys.argv[1:]


def uses_precompiled_headers(*options, **variables):
    # The settings of the user who runs the test must not decide its result.
    environment = {name: value for name, value in os.environ.items() if not name.endswith("_COMPILER_LAUNCHER")}
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run([*CONFIGURE, "-B", folder, "-DCMAKE_BUILD_TYPE=Develop", "-DBUILD_TESTING=OFF", *options],
                       env={**environment, **variables}, stdout=subprocess.DEVNULL, check=True)
        return "cmake_pch" in pathlib.Path(folder, "compile_commands.json").read_text(encoding="utf-8")


class Launcher(unittest.TestCase):
    def test_units_share_headers_by_default(self):
        self.assertTrue(uses_precompiled_headers())

    def test_they_do_not_with_a_launcher_from_an_option(self):
        self.assertFalse(uses_precompiled_headers("-DCMAKE_CXX_COMPILER_LAUNCHER=env"))

    def test_they_do_not_with_a_launcher_from_the_environment(self):
        self.assertFalse(uses_precompiled_headers(CMAKE_CXX_COMPILER_LAUNCHER="env"))


unittest.main(argv=sys.argv[:1])
