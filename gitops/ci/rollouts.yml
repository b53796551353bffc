# Fails a pull request that replaces or deletes machines without an approval.
# `kubectl rollout-pin init --write` writes such a workflow. To use this one, copy it to
# .github/workflows, and fill in OWNER, VERSION and MANIFESTS, the folder to check.
name: rollouts
# Not pull_request_target: that would give pull requests from forks a token that can write.
on: [pull_request, merge_group]
permissions:
  contents: read
  pull-requests: write
# An older run must not overwrite the comment of a newer one.
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  rollouts:
    runs-on: ubuntu-latest
    env:
      MANIFESTS: clusters
    steps:
    - uses: actions/checkout@v4
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: OWNER/kubectl-rollout-pin/gitops/ci@VERSION
      with:
        path: ${{ env.MANIFESTS }}
        # To accept the allow-rollout annotation too, drop this and commit the setting noRollout.
        args: --require-approval
        fetch: "true"
        comment: "true"
