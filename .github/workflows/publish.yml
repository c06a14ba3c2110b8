# Publishes the site that passed every check to GitHub Pages: those very files, not another build.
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
  # What is published knows its address, for previews, the site map, and deep 404s.
  address:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      pages: read
    outputs:
      site: ${{ vars.FAULTLINE_SITE || steps.pages.outputs.base_url }}
    steps:
      - id: pages
        uses: actions/configure-pages@v6

  check:
    needs: address
    uses: ./.github/workflows/check.yml
    with:
      site: ${{ needs.address.outputs.site }}

  publish:
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: dist
          path: dist
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deploy
        uses: actions/deploy-pages@v5
