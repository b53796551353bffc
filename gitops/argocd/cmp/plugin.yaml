# A Config Management Plugin: render, check, print only the manifests. A finding makes
# the generation fail, and then nothing is synced. Name the plugin in the application
# (spec.source.plugin.name: rollout-pin-v1.0): discovery that is cancelled can fall back
# to the native generator, which checks nothing.
#
# The plugin blocks rollouts and deletions that are not approved. Put two files next to
# kustomization.yaml: .rollout-pin-base with the build that was last synced, and
# .rollout-pin.yaml with the setting approvalsDir. To let rollouts pass, write
# --no-rollout=false below.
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
      if [ ! -s .rollout-pin-base ]; then
        cat >&2 <<'END'
      error: .rollout-pin-base is missing or empty, so the plugin cannot tell what this sync changes.
      Run this command in the application's folder, at the revision that Argo CD last synced, and commit the file.
      If the application has never synced a pool, run it at the current revision.
        kustomize build . > .rollout-pin-base
      END
        exit 2
      fi
      rendered=$(mktemp)
      trap 'rm -f "$rendered"' EXIT
      kustomize build . > "$rendered"
      status=0
      kubectl-rollout_pin check --filename - --base .rollout-pin-base --prune --no-rollout < "$rendered" >&2 || status=$?
      # By default, approve writes to the repository's root, which the sidecar cannot find without .git.
      if [ "$status" = 1 ] && ! grep -qs '^[^#]*approvalsDir' .rollout-pin.yaml; then
        cat >&2 <<'END'

      The plugin may not find an approval, because the application's folder does not set approvalsDir.
      Before you approve a change, add this line to .rollout-pin.yaml in that folder:
        approvalsDir: approvals
      Then run this command there with your reason, and commit both the setting and the approval:
        kustomize build . | kubectl rollout-pin approve -f - --base .rollout-pin-base --prune --reason 'WHY'
      END
      fi
      [ "$status" = 0 ] || exit "$status"
      cat "$rendered"
