# Builds with the compilers that Debian lacks. No release waits for it (docs/build.md).
name: Platforms

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  library:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    continue-on-error: true
    env:
      CMAKE_PREFIX_PATH: ${{ github.workspace }}/build-installed
    steps:
      - uses: actions/checkout@v7
      - run: cmake -B build-library -DRAFTARIUM_LIBRARY_ONLY=ON
      - run: cmake --build build-library --config Release --parallel 3
      - run: cmake --install build-library --config Release --prefix build-installed
      - run: cmake -S tests/library -B build-examples -DCMAKE_BUILD_TYPE=Release
      - run: cmake --build build-examples --config Release --parallel 3
      - run: ctest --test-dir build-examples -C Release --output-on-failure --no-tests=error

  # The recipe of docs/build.md, with Ninja.
  macos:
    runs-on: macos-latest
    timeout-minutes: 90
    continue-on-error: true
    steps:
      - uses: actions/checkout@v7
      - run: >
          brew install cmake ninja python glfw nlohmann-json cli11 fmt utf8cpp libpng font-inter font-noto-sans-cjk font-dejavu
          googletest ffmpeg bash coreutils gnu-sed
      - run: python3 -m venv .cache/venv && .cache/venv/bin/pip install fonttools glad2 jsonschema
      - run: cmake -B build -G Ninja
      - run: cmake --build build
      - run: echo "$(brew --prefix coreutils)/libexec/gnubin:$(brew --prefix gnu-sed)/libexec/gnubin" >>"$GITHUB_PATH"
      - run: ctest --test-dir build --parallel 3 --output-on-failure --no-tests=error
