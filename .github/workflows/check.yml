# Runs the steps of scripts/test as parallel jobs. Dependencies are judged in deny.yml.
name: Check
on:
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  code:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        steps: [format scripts lint peers, native lesson, web]
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
        with:
          cache: ${{ matrix.steps }}
      - run: scripts/test ${{ matrix.steps }}

  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
        with:
          cache: site
      - run: scripts/test site size package
      - uses: actions/upload-artifact@v7
        with:
          name: dist
          path: dist

  browser:
    needs: site
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        steps: [e2e, lighthouse, firefox, webkit]
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
        with:
          cache: ${{ matrix.steps }}
      - uses: actions/download-artifact@v7
        with:
          name: dist
          path: dist
      - if: matrix.steps == 'webkit'
        run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends webkit2gtk-driver xvfb xauth
      - run: scripts/test ${{ matrix.steps }}
