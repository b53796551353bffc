#!/usr/bin/env bash
# Builds the latest kustomize-controller, and runs the tests that start Flux against it. Linux only.
# Arguments go to go test.
set -euo pipefail
cd "$(dirname "$0")"
. ../../hack/env.sh
KUBEBUILDER_ASSETS=$(../../hack/tool.sh kube)
ROLLOUT_PIN_HELM=$(../../hack/tool.sh helm)
ROLLOUT_PIN_KUSTOMIZE=$(../../hack/tool.sh kustomize)
ROLLOUT_PIN_FLUX=$(../../hack/tool.sh flux-latest)
ROLLOUT_PIN_FLUX_CRDS=$ROLLOUT_PIN_FLUX/crds.yaml
export KUBEBUILDER_ASSETS ROLLOUT_PIN_HELM ROLLOUT_PIN_KUSTOMIZE ROLLOUT_PIN_FLUX ROLLOUT_PIN_FLUX_CRDS
export ROLLOUT_PIN_REQUIRE=all
exec go test -count=1 -timeout 60m -v -run 'Flux|^Test(HookAgreesWithGit|DeletionsAgainstTheCluster|WaitForASync)$' . "$@"
