# Fails a pull request that replaces or deletes machines without an approval.
# `kubectl rollout-pin init --write` writes such a workflow. To use this one, copy it to
# .github/workflows, and fill in OWNER, VERSION and MANIFESTS, the folder to check.
name: rollouts
# Not pull_request_target: that would give pull requests from forks a token that can write.
on:
  pull_request:
    # A pull request that gets another base branch is "edited". Do not skip other edits: a skipped job passes.
    types: [opened, synchronize, reopened, edited]
  merge_group:
  # Pull requests can read the caches of the default branch, but not each other's. A push to it fills them.
  push:
    branches: ["**"] # name your default branch, and other pushes show no skipped job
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
      MANIFESTS: clusters
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: OWNER/kubectl-rollout-pin/gitops/ci@VERSION
      with:
        # If you pin the action by commit, name its release in the input version, or the job builds that commit.
        install-only: ${{ github.event_name == 'push' }}
        path: ${{ env.MANIFESTS }}
        # To accept the allow-rollout annotation too, drop --require-approval.
        # To let a pull request add a chart from a new public host, add --fetch-public.
        args: --require-approval
        fetch: "true"
        comment: "true"
        # To let reviewers approve by ticking a box, install approve.yml too, and add approve: "true".
