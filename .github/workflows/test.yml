# Runs the steps of `.ci/run full` side by side, the demo and the cases on macOS and Windows, and the tests with a real Argo CD, the latest kustomize-controller and helm-controller. The workflow docs builds the site.
# Ubuntu is pinned, because the job integration needs conda and `sudo -E`, which the image 26.04 lacks.
# Each Linux job has at least twice the time that it takes on two cores without a cache.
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
  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      # The compatibility tests and the linter read the history.
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
      with: {go-version: "1.27", check-latest: true, cache-dependency-path: "**/go.sum"}
    - name: Cache the real components
      uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ~/.cache/rollout-pin
        key: ${{ github.job }}-${{ hashFiles('hack/tool.sh', 'hack/**/go.sum', 'test/**/go.sum') }}
    - run: .ci/run full lint
  go:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      # The compatibility tests and the linter read the history.
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
      with: {go-version: "1.27", check-latest: true, cache-dependency-path: "**/go.sum"}
    - run: .ci/run full demo test
  race:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with: {persist-credentials: false}
    - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
      with: {go-version: "1.27", check-latest: true, cache-dependency-path: "**/go.sum"}
    - run: .ci/run full test-race
  smoke:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    defaults:
      run: {shell: bash}
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with: {persist-credentials: false}
    - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
      with: {go-version: "1.27", check-latest: true}
    - run: . hack/env.sh && go build -o bin/ ./cmd/kubectl-rollout_pin
    - run: hack/smoke.sh "bin/kubectl-rollout_pin$(go env GOEXE)"
    - run: hack/demo.sh "bin/kubectl-rollout_pin$(go env GOEXE)"
    - run: . hack/env.sh && ROLLOUT_PIN_SAMPLE=1 go test -timeout 60m -run '^TestCases$' ./plugin/e2e/cases
  integration:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      # The compatibility tests and the linter read the history.
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
      with: {go-version: "1.27", check-latest: true, cache-dependency-path: "**/go.sum"}
    - name: Cache the real components
      uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ~/.cache/rollout-pin
        key: ${{ github.job }}-${{ hashFiles('hack/tool.sh', 'hack/**/go.sum', 'test/**/go.sum') }}
    - name: Allow the namespaces in which the tests run Jobs and containers
      run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
    - run: .ci/run full programs test-compile test-integration
  argocd:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      # The compatibility tests and the linter read the history.
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
      with: {go-version: "1.27", check-latest: true, cache-dependency-path: "**/go.sum"}
    - name: Cache the real components
      uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ~/.cache/rollout-pin
        key: ${{ github.job }}-${{ hashFiles('hack/tool.sh', 'hack/**/go.sum', 'test/**/go.sum') }}
    - name: Install Redis, and allow the network namespace of the tests
      run: |
        sudo apt-get update -qq
        sudo apt-get install -y -qq --no-install-recommends redis-server iproute2
        sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
    - run: make test-argocd
  flux-latest:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with: {persist-credentials: false}
    - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
      with: {go-version: "1.27", check-latest: true, cache-dependency-path: "**/go.sum"}
    - name: Cache the real components
      uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ~/.cache/rollout-pin
        key: ${{ github.job }}-${{ hashFiles('hack/tool.sh', 'hack/**/go.sum', 'test/**/go.sum') }}
    - name: Allow the namespaces in which the tests run Jobs
      run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
    - run: make test-flux-latest
  helm-controller:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with: {persist-credentials: false}
    - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
      with: {go-version: "1.27", check-latest: true, cache-dependency-path: "**/go.sum"}
    - name: Cache the real components
      uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ~/.cache/rollout-pin
        key: ${{ github.job }}-${{ hashFiles('hack/tool.sh', 'hack/**/go.sum', 'test/**/go.sum') }}
    - run: make test-helm-controller
