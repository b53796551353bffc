# Runs what must pass before a change lands.
name: test
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@v4
      # The compatibility tests and the linter read the history.
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: actions/setup-go@v5
      with: {go-version: "1.26", check-latest: true, cache-dependency-path: "**/go.sum"}
    - name: Cache the real components
      uses: actions/cache@v4
      with:
        path: ~/.cache/rollout-pin
        key: components-${{ hashFiles('hack/tool.sh', 'hack/*/go.sum') }}
    - run: .ci/run
