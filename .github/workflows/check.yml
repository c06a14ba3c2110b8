# Runs `scripts/test --all`, and keeps the site that passed it. Advisories are checked in deny.yml.
name: Check
on:
  pull_request:
  workflow_call:
    inputs:
      site:
        description: The address at which the site will be served, if that is known.
        type: string
        default: ""

permissions:
  contents: read

jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-deny@0.20.2
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends webkit2gtk-driver xvfb xauth
      # The steps with optional tools are named, so that none of them is skipped.
      - run: scripts/test --all scripts deny firefox webkit
        env:
          FAULTLINE_SITE: ${{ inputs.site }}
      - uses: actions/upload-artifact@v7
        with:
          name: dist
          path: dist

  # The site is built on Linux, so a failure of the jobs below doesn't hold up its publication.
  macos:
    runs-on: macos-15
    timeout-minutes: 120
    continue-on-error: ${{ github.event_name != 'pull_request' }}
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
      - run: scripts/test

  windows:
    runs-on: windows-2025
    timeout-minutes: 120
    continue-on-error: ${{ github.event_name != 'pull_request' }}
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
      - run: cargo xtask test

  # An early warning: the size options and the splitting rest on what Rust doesn't promise to keep.
  beta:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    continue-on-error: true
    env:
      RUSTUP_TOOLCHAIN: beta
    steps:
      - uses: actions/checkout@v5
      - run: rustup toolchain install beta --profile minimal
      - uses: ./.github/actions/setup
      - run: scripts/test
