#!/usr/bin/env bash
# Builds Argo CD and tests the PreSync hook and our rendering against it. Linux only.
# Arguments go to go test.
set -euo pipefail
cd "$(dirname "$0")"
. ../../hack/env.sh
if ! command -v redis-server >/dev/null || ! command -v ip >/dev/null; then
  if [ "$(id -u)" != 0 ] || ! command -v apt-get >/dev/null; then
    echo "install redis-server and iproute2 first" >&2
    exit 2
  fi
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends redis-server iproute2 >/dev/null
fi
KUBEBUILDER_ASSETS=$(../../hack/tool.sh kube)
ROLLOUT_PIN_HELM=$(../../hack/tool.sh helm)
ROLLOUT_PIN_KUSTOMIZE=$(../../hack/tool.sh kustomize)
ROLLOUT_PIN_ARGOCD=$(../../hack/tool.sh argocd)
go -C ../../hack/tools/argocd mod download github.com/argoproj/argo-cd/v3
ROLLOUT_PIN_ARGOCD_SOURCE=$(go -C ../../hack/tools/argocd list -m -f '{{.Dir}}' github.com/argoproj/argo-cd/v3)
export KUBEBUILDER_ASSETS ROLLOUT_PIN_HELM ROLLOUT_PIN_KUSTOMIZE ROLLOUT_PIN_ARGOCD ROLLOUT_PIN_ARGOCD_SOURCE
export ROLLOUT_PIN_REQUIRE=all

# The application controller's metrics listen on every interface, so the test runs in a
# network namespace that has only loopback. Modules have to be downloaded before that.
go -C ../.. list -deps ./cmd/kubectl-rollout_pin >/dev/null
go list -deps -test . >/dev/null
exec unshare --net --map-root-user sh -c 'ip link set lo up && exec "$@"' sh \
  go test -count=1 -timeout 180m -parallel 6 -v -run TestArgoCD . "$@"
