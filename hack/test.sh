#!/usr/bin/env bash
# Runs every test; arguments go to go test. Tests that need only Go run first, so
# most failures show before Kubernetes is built.
#
# Tests find the real components through the environment, and skip with a reason if
# one is missing. ROLLOUT_PIN_REQUIRE=a,b turns those skips into failures.
set -euo pipefail
cd "$(dirname "$0")/.."
. hack/env.sh

packages=$(go list -f '{{.ImportPath}} {{.TestImports}} {{.XTestImports}}' ./...)
unit=$(awk '!/internal\/e2e\/realtest/ { print $1 }' <<<"$packages")
integration=$(awk '/internal\/e2e\/realtest/ { print $1 }' <<<"$packages")

echo "==> Tests that need only Go (the first run compiles for several minutes)"
go test -timeout 30m "$@" $unit

echo "==> Tests with real components"
KUBEBUILDER_ASSETS=$(hack/tool.sh kube)
ROLLOUT_PIN_KUSTOMIZE=$(hack/tool.sh kustomize)
ROLLOUT_PIN_KREW=$(hack/tool.sh krew)
ROLLOUT_PIN_FLUX=$(hack/tool.sh flux)
ROLLOUT_PIN_HELM=$(hack/tool.sh helm)
export KUBEBUILDER_ASSETS ROLLOUT_PIN_KUSTOMIZE ROLLOUT_PIN_KREW ROLLOUT_PIN_FLUX ROLLOUT_PIN_HELM
status=0
go test -timeout 30m "$@" $integration || status=$?

for module in hack/*/go.mod; do
  module=${module%/go.mod}
  [ -n "$(find "$module" -name '*_test.go')" ] || continue
  echo "==> Tests of $module"
  go test -C "$module" -timeout 30m "$@" ./... || status=$?
done
exit $status
