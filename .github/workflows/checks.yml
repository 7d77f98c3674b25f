name: Checks

on:
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  check:
    name: ${{ matrix.part }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        part: [lint, native, browser]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          cache: ${{ matrix.part }}
      - name: Install Firefox and WebKitGTK
        if: matrix.part == 'browser'
        run: cargo xtask setup --browsers
      - run: .ci/run ${{ matrix.part }}
        env:
          CHROME: /usr/bin/google-chrome
