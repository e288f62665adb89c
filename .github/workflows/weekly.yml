# CI runs the tests with short sweeps. This workflow finds what only the full sweeps find, before a release does.
name: Weekly

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: debian:12
      options: --init # the virtual displays leave orphans
    steps:
      # Without git, the next step would fetch the files without their commit.
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
      - run: git config --system --add safe.directory '*' # the workspace belongs to another user
      - run: RAFTARIUM_PRESET=asan ./dev test --long
