name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

jobs:
  checks:
    uses: ./.github/workflows/checks.yml
    permissions:
      contents: read

  package:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          cache: site
      - name: Compare the tag with the version
        run: |
          id=$(cargo pkgid --locked highwater-cli)
          if [ "$GITHUB_REF_NAME" != "v${id##*@}" ]; then
            echo "::error::the tag is $GITHUB_REF_NAME, but Cargo.toml has version ${id##*@}"
            exit 1
          fi
      - run: cargo xtask package
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/artifacts
          if-no-files-found: error

  release:
    needs: [checks, package]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" ./* --draft --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
