name: Set up
description: Installs Node and Rust, and restores the tools and builds that an earlier run of the same job left.
inputs:
  cache:
    description: The name of the job's cache.
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v5
      with:
        node-version: 20
    # rust-toolchain.toml says which.
    - run: rustup toolchain install
      shell: bash
    - uses: actions/cache@v5
      with:
        path: |
          ~/.cache/faultline
          ~/.cargo/registry
          target
        key: ${{ inputs.cache }}-${{ hashFiles('Cargo.lock', 'Trunk.toml', 'scripts/lib.sh') }}
        restore-keys: ${{ inputs.cache }}-
