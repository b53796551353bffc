# Looks for known vulnerabilities in the code that the plugin calls. It runs on a schedule, because
# new advisories appear without a commit.
name: vulnerabilities
on:
  schedule:
  - cron: "17 5 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  govulncheck:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with: {persist-credentials: false}
    - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
      with: {go-version: "1.27", check-latest: true}
    - run: go run golang.org/x/vuln/cmd/govulncheck@v1.10.0 ./cmd/kubectl-rollout_pin
