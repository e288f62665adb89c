# A tag such as v0.1.0 publishes a release and the page. Started by hand, the workflow only builds and tests the files.
# docs/build.md says what to set up once.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  address:
    runs-on: ubuntu-latest
    permissions:
      pages: read
    outputs:
      url: ${{ steps.pages.outputs.url }}
    steps:
      - id: pages
        name: Find the page's address, for its preview picture
        run: |
          if url=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url); then
            echo "url=$url" >>"$GITHUB_OUTPUT"
          else
            echo "::warning::GitHub Pages is not set up, so the page gets no preview picture"
          fi
        env:
          GH_TOKEN: ${{ github.token }}

  build:
    needs: address
    runs-on: ubuntu-latest
    timeout-minutes: 330
    container:
      image: debian:12
      options: --init --shm-size=2g # the browsers leave orphans, and need more shared memory than Docker's 64 MB
    steps:
      # Without git, the next step would fetch the files without their commit.
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the library's test clones this repository
      - run: git config --system --add safe.directory '*' # the workspace belongs to another user
      - name: Check that the tag names this version
        if: github.ref_type == 'tag'
        run: grep -F "project(Raftarium VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt
      - uses: mamba-org/setup-micromamba@v3 # for the check with the newest libraries
        with:
          init-shell: none
      - run: ./dev release
        env:
          RAFTARIUM_ADDRESS: ${{ needs.address.outputs.url }}
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: release/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build-web/

  # No other job waits for this one.
  windows:
    needs: build
    runs-on: windows-latest
    timeout-minutes: 30
    continue-on-error: true
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: release
      - run: python -X utf8 tests/windows/zip_test.py release/raftarium-*-windows-x86_64.zip
        shell: bash

  attach:
    if: github.event_name == 'push'
    needs: [build, test]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: release
      # A tag that was made on GitHub's page has its release already.
      - run: |
          if gh release view "$GITHUB_REF_NAME"; then
            gh release upload "$GITHUB_REF_NAME" release/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" release/* --verify-tag --generate-notes
          fi
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}

  page:
    if: github.event_name == 'push'
    needs: [build, test]
    runs-on: ubuntu-latest
    permissions:
      id-token: write
      pages: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
