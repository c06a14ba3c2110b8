# Publishes the site that passed every check to GitHub Pages.
name: Publish
on:
  push:
    branches: [main]
  workflow_dispatch:

concurrency:
  group: publish
  cancel-in-progress: false

permissions:
  contents: read

jobs:
  check:
    uses: ./.github/workflows/check.yml

  publish:
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
        with:
          cache: site
      - id: pages
        uses: actions/configure-pages@v6
      # The tests serve the site from anywhere; what is published knows its address, for previews, the site map and deep 404s.
      - run: scripts/build
        env:
          FAULTLINE_SITE: ${{ vars.FAULTLINE_SITE || steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deploy
        uses: actions/deploy-pages@v5
