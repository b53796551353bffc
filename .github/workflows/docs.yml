# Builds the manual for each pull request, and publishes that of main to GitHub Pages.
name: docs
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
jobs:
  build:
    runs-on: ubuntu-24.04
    container: debian:12 # its MkDocs and theme are the tested ones
    timeout-minutes: 20
    steps:
    - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git make mkdocs mkdocs-material python3-pymdownx
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with: {persist-credentials: false}
    - run: make docs
      env:
        DOCS_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
        DOCS_REVISION: ${{ github.sha }}
    - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
      with: {path: dist/site}
  # Only this job can write, and it runs none of the project's code.
  publish:
    needs: build
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
    - name: Find out whether GitHub Pages is enabled
      id: pages
      env:
        GH_TOKEN: ${{ github.token }}
      run: |
        if ! answer=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .build_type 2>&1) && [[ $answer != *"HTTP 404"* ]]; then
          echo "$answer" >&2
          exit 1
        elif [ "$answer" = workflow ]; then
          echo enabled=true >>"$GITHUB_OUTPUT"
        else
          echo "::notice::The manual is not published. In the repository's settings, set the source of Pages to GitHub Actions."
        fi
    - id: deploy
      if: steps.pages.outputs.enabled == 'true'
      uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
