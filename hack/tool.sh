#!/usr/bin/env bash
# Builds the tools of one module below hack/ and prints the folder they are in.
#
#   hack/tool.sh kube        kube-apiserver etcd kube-controller-manager kube-scheduler kubectl
#   hack/tool.sh lint        golangci-lint
#   hack/tool.sh kustomize   kustomize
#   hack/tool.sh krew        krew validate-krew-manifest
#   hack/tool.sh bench       kubeconform
#   hack/tool.sh actionlint  actionlint
#   hack/tool.sh helm        helm registry
#   hack/tool.sh flux        kustomize-controller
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
key=$( { go env GOVERSION GOOS GOARCH; cat "$tool/go.mod" "$tool/go.sum" kube/build.sh; } | sha256sum | cut -c1-16)
dir=${XDG_CACHE_HOME:-$HOME/.cache}/rollout-pin/$tool-$key
mkdir -p "$dir"
exec 9>"$dir/.lock"
command -v flock >/dev/null && flock 9 # two callers build once
build() { # build NAME [FLAG...] PACKAGE
  [ -x "$dir/$1" ] && return
  echo "Building $1 (once; cached in $dir)" >&2
  (cd "$tool" && go build -ldflags='-s -w' -o "$dir/$1.tmp" "${@:2}") >&2
  mv "$dir/$1.tmp" "$dir/$1"
}
# Argo CD is built with our Kubernetes libraries, to share their build cache. Those no
# longer have PodStatusResult, so it is removed from a table in a copy of the source.
build_argocd() {
  local module=github.com/argoproj/argo-cd/v3
  copy=$(mktemp -d)
  trap 'rm -rf "$copy"' EXIT
  go -C argocd mod download $module
  cp -R "$(go -C argocd list -m -f '{{.Dir}}' $module)" "$copy/source"
  chmod -R u+w "$copy"
  sed -i '/"core\/v1\/PodStatusResult"/,+2d' "$copy/source/util/argo/normalizers/corev1_known_types.go"
  cp argocd/go.mod argocd/go.sum "$copy"
  go mod edit -replace "$module=$copy/source" "$copy/go.mod"
  build argocd -modfile "$copy/go.mod" $module/cmd
}
# helm-controller needs a newer Go, which the go command downloads. It shares no build
# cache with the other tools, so it is compiled without optimisation, which is quicker.
build_helm_controller() {
  local module=github.com/fluxcd/helm-controller
  export GOTOOLCHAIN=auto
  go -C "$tool" mod download $module
  cat "$(go -C "$tool" list -m -f '{{.Dir}}' $module)"/config/crd/bases/*.yaml >"$dir/crds.yaml"
  build helm-controller -gcflags='all=-N -l -dwarf=false' $module
}
case $tool in
kube)
  for name in kube-apiserver etcd kube-controller-manager kube-scheduler kubectl; do
    [ -x "$dir/$name" ] && continue
    echo "Building $name (once, for several minutes; cached in $dir)" >&2
    OUT=$dir kube/build.sh "$name" >&2
  done
  ;;
actionlint) build actionlint github.com/rhysd/actionlint/cmd/actionlint ;;
helm)
  build helm helm.sh/helm/v4/cmd/helm
  build registry ./registry
  ;;
flux) build kustomize-controller github.com/fluxcd/kustomize-controller ;;
helm-controller) [ -x "$dir/helm-controller" ] || build_helm_controller ;;
argocd) [ -x "$dir/argocd" ] || build_argocd ;;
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
