# Keeps what the repository stands on up to date, a few changes at a time; scripts/test judges them.
version: 2
updates:
  - package-ecosystem: cargo
    directory: /
    schedule:
      interval: monthly
    # Pinned: a shared link would end elsewhere, or the tools would not fit.
    ignore:
      - dependency-name: rand
      - dependency-name: rand_pcg
      - dependency-name: wasm-bindgen
  - package-ecosystem: npm
    directories: [/assets, /scripts/lint, /scripts/watch, /tests/e2e]
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/keep-build, /.github/actions/setup]
    schedule:
      interval: monthly
