# A Config Management Plugin: render, check, print only the manifests. A finding makes
# the generation fail, and then nothing is synced. Name the plugin in the application
# (spec.source.plugin.name: rollout-pin-v1.0): discovery that is cancelled can fall back
# to the native generator, which checks nothing.
#
# To block rollouts and deletions, put two files next to kustomization.yaml: .rollout-pin-base
# with the build that was last synced, and .rollout-pin.yaml with requireApproval: true.
apiVersion: argoproj.io/v1alpha1
kind: ConfigManagementPlugin
metadata:
  name: rollout-pin
spec:
  version: v1.0
  generate:
    command: [sh, -c]
    args:
    # Two steps and a file instead of a pipe: sh has no pipefail. The report goes to
    # standard error, which Argo CD shows; standard output holds manifests alone.
    - |
      set -eu
      rendered=$(mktemp)
      trap 'rm -f "$rendered"' EXIT
      kustomize build . > "$rendered"
      base=none
      if [ -e .rollout-pin-base ]; then base=.rollout-pin-base; fi
      kubectl-rollout_pin check --filename - --base "$base" --prune < "$rendered" >&2
      cat "$rendered"
