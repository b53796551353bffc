# Fails if a project whose code we cite has changed it, or has newer releases. See hack/upstream/README.md.
name: upstream
on:
  schedule:
  - cron: "43 5 1 * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  changes:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with: {persist-credentials: false}
    - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
      with: {go-version: "1.27", check-latest: true, cache: false}
    - name: Clone the cited repositories
      # The next step reports a repository that could not be cloned.
      run: |
        for repository in $(go run ./hack/upstream -repositories); do
          git clone --quiet --bare "https://github.com/$repository" "$RUNNER_TEMP/clones/${repository/\//+}" || true
        done
    - run: make upstream CLONES="$RUNNER_TEMP/clones"
