# Pushing a tag such as v0.1.0 publishes a release and the page. docs/build.md says what to set up once.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      # Without git, the next step would fetch the files without their commit.
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the library's test clones this repository
      - run: git config --global --add safe.directory '*'
      - name: Check that the tag names this version
        run: grep -F "project(Raftarium VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt
      - run: ./dev release
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: release/
      - uses: actions/upload-pages-artifact@v3
        with:
          path: build-web/

  attach:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: release
      - run: gh release create "$GITHUB_REF_NAME" release/* --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}

  page:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      id-token: write
      pages: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
