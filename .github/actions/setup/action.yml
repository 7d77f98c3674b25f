name: Set up
description: Installs Node.js and Rust, and restores the tools and the compiled dependencies.

inputs:
  cache:
    description: The name of the cache. Jobs that compile the same crates share one.
    required: true

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        cache: npm
        cache-dependency-path: web/package-lock.json
    - run: rustup toolchain install
      shell: bash
    - uses: Swatinem/rust-cache@v2
      with:
        shared-key: ${{ inputs.cache }}
        cache-directories: ~/.cache/highwater/tools
