# Fails a pull request that replaces or deletes machines without an approval.
# It belongs in .github/workflows. MANIFESTS is the folder to check.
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
      VERSION: v0.1.0
      MANIFESTS: clusters
      MAX_MACHINES: "50"
    steps:
    - uses: actions/checkout@v4
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: rollout-pin/kubectl-rollout-pin/gitops/ci@v0.1.0
      with:
        version: ${{ env.VERSION }}
        path: ${{ env.MANIFESTS }}
        # Use --require-approval to stop accepting the allow-rollout annotation.
        args: --no-rollout --max-machines ${{ env.MAX_MACHINES }}
        fetch: "true"
        comment: "true"
