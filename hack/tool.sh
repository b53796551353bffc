#!/usr/bin/env bash
# Builds the tools of one module below hack/tools, or of hack/bench, and prints the folder they are in.
#
#   hack/tool.sh kube        kube-apiserver etcd kube-controller-manager kube-scheduler kubectl
#   hack/tool.sh lint        golangci-lint
#   hack/tool.sh kustomize   kustomize
#   hack/tool.sh krew        krew validate-krew-manifest
#   hack/tool.sh bench       kubeconform
#   hack/tool.sh actionlint  actionlint
#   hack/tool.sh helm        helm registry
#   hack/tool.sh flux        kustomize-controller
#   hack/tool.sh flux-latest kustomize-controller of the latest Flux
#   hack/tool.sh argocd      argocd
#   hack/tool.sh helm-controller
#
# The folder lies in the user's cache, keyed by what decides the result (go.sum,
# the build script and the Go version), so a second call only prints it.
# KUBEBUILDER_ASSETS, when set, is taken for kube as it is.
set -euo pipefail
cd "$(dirname "$0")"
. ./env.sh
tool=${1:?usage: tool.sh MODULE}
if [ "$tool" = kube ] && [ -n "${KUBEBUILDER_ASSETS:-}" ]; then
  echo "$KUBEBUILDER_ASSETS"
  exit
fi
pin=tools/$tool
[ "$tool" != bench ] || pin=bench
key=$( { go env GOVERSION GOOS GOARCH; cat "$pin/go.mod" "$pin/go.sum" tools/kube/build.sh; } | sha256sum | cut -c1-16)
dir=${XDG_CACHE_HOME:-$HOME/.cache}/rollout-pin/$tool-$key
mkdir -p "$dir"
exec 9>"$dir/.lock"
command -v flock >/dev/null && flock 9 # two callers build once
build() { # build NAME [FLAG...] PACKAGE
  [ -x "$dir/$1" ] && return
  echo "Building $1 (once; cached in $dir)" >&2
  (cd "$pin" && go build -ldflags='-s -w' -o "$dir/$1.tmp" "${@:2}") >&2
  mv "$dir/$1.tmp" "$dir/$1"
}
# These tools share no build cache with the plugin, so they are compiled without optimisation, which is quicker.
build_unoptimised() { # build_unoptimised NAME PACKAGE
  build "$1" -gcflags='all=-N -l -dwarf=false' "$2"
}
# The module of the tests has another release of the controller, or none, so the CRDs go beside the program.
build_flux_controller() { # build_flux_controller NAME
  [ -x "$dir/$1" ] && return
  local module=github.com/fluxcd/$1
  go -C "$pin" mod download "$module"
  cat "$(go -C "$pin" list -m -f '{{.Dir}}' "$module")"/config/crd/bases/*.yaml >"$dir/crds.yaml"
  build_unoptimised "$1" "$module"
}
case $tool in
kube)
  for name in kube-apiserver etcd kube-controller-manager kube-scheduler kubectl; do
    [ -x "$dir/$name" ] && continue
    echo "Building $name (once, for several minutes; cached in $dir)" >&2
    OUT=$dir tools/kube/build.sh "$name" >&2
  done
  ;;
actionlint) build actionlint github.com/rhysd/actionlint/cmd/actionlint ;;
helm)
  build helm helm.sh/helm/v4/cmd/helm
  build registry ./registry
  ;;
flux) build kustomize-controller github.com/fluxcd/kustomize-controller ;;
flux-latest) build_flux_controller kustomize-controller ;;
helm-controller) build_flux_controller helm-controller ;;
argocd) build_unoptimised argocd github.com/argoproj/argo-cd/v3/cmd ;;
lint) build golangci-lint github.com/golangci/golangci-lint/v2/cmd/golangci-lint ;;
kustomize) build kustomize sigs.k8s.io/kustomize/kustomize/v5 ;;
bench) build kubeconform github.com/yannh/kubeconform/cmd/kubeconform ;;
krew)
  build krew sigs.k8s.io/krew/cmd/krew
  build validate-krew-manifest sigs.k8s.io/krew/cmd/validate-krew-manifest
  ;;
*)
  echo "unknown tool module $tool" >&2
  exit 2
  ;;
esac
echo "$dir"
