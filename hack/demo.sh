#!/usr/bin/env bash
# Runs each kind of check on the samples in examples/. None needs a cluster.
set -euo pipefail
binary=$(cd "$(dirname "${1:?usage: demo.sh BINARY}")" && pwd)/$(basename "$1")
cd "$(dirname "$0")/.."
unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE

heading() { printf '\n==== %s ====\n' "$1"; }

run() { # run EXIT_CODE ARGUMENT...
  local status=0
  printf '\n$ kubectl rollout-pin %s\n' "${*:2}"
  "$binary" "${@:2}" 2>&1 || status=$?
  printf '\n(exit code %d)\n' "$status"
  [ "$status" = "$1" ]
}

# The function's standard output is for kustomize, and repeats as YAML what it tells the user.
run_function() { # run_function EXIT_CODE INPUT OUTPUT
  local status=0
  mkdir -p "$(dirname "$3")"
  printf '\n$ kubectl rollout-pin fn < %s > %s\n' "$2" "$3"
  { "$binary" fn <"$2" >"$3"; } 2>&1 || status=$?
  printf '\n(exit code %d)\n' "$status"
  [ "$status" = "$1" ]
}

heading "A recorded NodePool, as released operators roll it: which Secrets are kept, and which expire"
run 0 explain -f examples/nodepool/recorded.yaml --now 2026-09-20T09:45:00Z

heading "The seven secret states of HyperShift's new design, which no known release has"
run 0 explain --demo workers gpu rollback batch migrated web infra

heading "Management drift in the new design: a NodePool keeps its Secrets, and no node rolls"
run 0 explain --demo np/gpu

heading "Version pins, which are a proposal, and skew"
run 1 check -f examples/pins/new.yaml --base examples/pins/base.yaml

heading "Rendered output that changed without a version bump"
run 1 render-version diff --base examples/render/old.yaml --head examples/render/new.yaml

heading "A Terraform module that replaces its instances"
run 1 lint examples/pool-module

heading "Why a MachineDeployment is stuck, and the edit that started its rollout"
run 0 explain --demo md/shop-web

heading "A rollout that would hang on a PodDisruptionBudget of the workload cluster"
run 1 check -f examples/drain/new.yaml --base examples/drain/base.yaml --workload shop=examples/drain/workload.yaml

heading "The KRM function, which stops a kustomize build"
run_function 1 examples/function.yaml bin/demo-results.yaml

heading "A pull request against a Flux repository whose clusters come from a Helm chart"
hack/demo-repository.sh
echo
git -C bin/demo --no-pager diff -U1 --no-color --no-ext-diff | grep -Ev '^(diff|index|---|@@)'
printf '\n$ cd bin/demo\n'
cd bin/demo
run 1 check --base-ref main --require-approval

heading "The comment that the gate leaves on that pull request"
run 1 check --base-ref main --require-approval -o markdown
