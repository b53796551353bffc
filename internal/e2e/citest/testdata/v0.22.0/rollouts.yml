# Fails a pull request that replaces or deletes machines without an approval.
# The limits are in .rollout-pin.yaml.
name: rollouts
# Not pull_request_target: that would give pull requests from forks a token that can write.
on:
  pull_request:
    # A pull request that gets another base branch is "edited". Do not skip other edits: a skipped job passes.
    types: [opened, synchronize, reopened, edited]
  merge_group:
  # Pull requests can read the caches of the default branch, but not each other's. A push to it fills them.
  push:
    branches: ["**"]
permissions:
  contents: read
  pull-requests: write
# An older run must not overwrite the comment of a newer one.
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  rollouts:
    # Under another name, a run that checks nothing cannot satisfy the required check.
    name: ${{ github.event_name == 'push' && 'cache' || 'rollouts' }}
    if: github.event_name != 'push' || github.ref_name == github.event.repository.default_branch
    runs-on: ubuntu-latest
    env:
      MANIFESTS: "."
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: ./.github/actions/rollout-pin
      with:
        repository: "https://git.example.com/gate"
        version: "v0.22.0"
        install-only: ${{ github.event_name == 'push' }}
        path: ${{ env.MANIFESTS }}
        args: --require-approval --fetch-public
        fetch: "true"
        comment: "true"
