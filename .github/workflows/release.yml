name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

jobs:
  package:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 22
      - run: rustup toolchain install
      - name: Compare the tag with the version
        run: |
          id=$(cargo pkgid --locked highwater-cli)
          if [ "$GITHUB_REF_NAME" != "v${id##*@}" ]; then
            echo "::error::the tag is $GITHUB_REF_NAME, but Cargo.toml has version ${id##*@}"
            exit 1
          fi
      - run: .ci/run
        env:
          # The browser that matches the runner's chromedriver.
          CHROME: /usr/bin/google-chrome
      - run: cargo xtask package --no-build --verify
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/artifacts
          if-no-files-found: error

  release:
    needs: package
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
