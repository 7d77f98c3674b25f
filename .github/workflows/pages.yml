name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions: {}

concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 22
      - id: pages
        uses: actions/configure-pages@v6
      - run: rustup toolchain install
      - run: .ci/run
        env:
          # The browser that matches the runner's chromedriver.
          CHROME: /usr/bin/google-chrome
      # The tests built the site without its public address.
      - run: cargo xtask build
        env:
          HIGHWATER_SITE: ${{ steps.pages.outputs.base_url }}
      - name: Remove what Pages doesn't use
        run: |
          rm -r dist/api
          find dist \( -name '*.br' -o -name '*.gz' \) -delete
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
