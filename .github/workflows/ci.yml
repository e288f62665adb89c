name: CI

on:
  push:
    branches: [main] # other branches run as pull requests, and release.yml calls this workflow for tags
  pull_request:
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        stage: [tests, page, windows, lint]
    name: ${{ matrix.stage }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: debian:12
      options: --init --shm-size=2g # the browsers leave orphans, and need more shared memory than Docker's 64 MB
    env:
      CCACHE_MAXSIZE: 500M
      CCACHE_COMPILERCHECK: content # every run installs the compiler again
    steps:
      # Without git, the next step would fetch the files without their commit.
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git zstd
      - uses: actions/checkout@v7
      - run: git config --system --add safe.directory '*' # the workspace belongs to another user
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/raftarium-lint
          key: ${{ matrix.stage }}-${{ github.sha }}
          restore-keys: ${{ matrix.stage }}-
      - run: .ci/run ${{ matrix.stage }}
