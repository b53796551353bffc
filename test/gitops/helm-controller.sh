#!/usr/bin/env bash
# Builds helm-controller, and compares the verdicts of a plugin binary with what Flux does.
# Further arguments go to go test.
set -euo pipefail
ROLLOUT_PIN_PROGRAM=${1:?usage: helm-controller.sh /PATH/TO/PLUGIN [FLAG...]}
cd "$(dirname "$0")"
. ../../hack/env.sh
KUBEBUILDER_ASSETS=$(../../hack/tool.sh kube)
ROLLOUT_PIN_FLUX=$(../../hack/tool.sh flux)
ROLLOUT_PIN_HELM_CONTROLLER=$(../../hack/tool.sh helm-controller)
export KUBEBUILDER_ASSETS ROLLOUT_PIN_FLUX ROLLOUT_PIN_HELM_CONTROLLER ROLLOUT_PIN_PROGRAM
export ROLLOUT_PIN_REQUIRE=all
exec go test -count=1 -timeout 60m -parallel 4 -v ./helmcontroller "${@:2}"
