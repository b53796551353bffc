#!/usr/bin/env bash
# Compiles the tests, or runs one of the two halves. Further arguments go to go test.
#
#   hack/test.sh compile       compiles all tests, including those below hack, and runs none
#   hack/test.sh go            the tests that need only Go
#   hack/test.sh integration   the tests with real components, which it builds first
#
# A test of the second half is named TestIntegration..., or lies in a package of server_packages
# or in a module below hack. It skips with a reason if a program of the system is missing.
# ROLLOUT_PIN_REQUIRE=all turns those skips into failures.
#
# In the first half, sweeps take a sample of their inputs. ROLLOUT_PIN_SAMPLE is its seed, or "all".
set -euo pipefail
cd "$(dirname "$0")/.."
. hack/env.sh

# Every test of these packages runs on an API server.
server_packages=(./plugin/e2e/livetest ./plugin/e2e/policytest)

modules_with_tests() {
  local module
  for module in hack/*/go.mod; do
    [ -z "$(find "${module%/go.mod}" -name '*_test.go')" ] || echo "${module%/go.mod}"
  done
}

packages_with_integration_tests() {
  grep -rl --include='*_test.go' '^func TestIntegration' checks cmd internal plugin | sed 's|^|./|; s|/[^/]*$||' | sort -u
}

# The first half would link these packages only to skip all their tests.
packages_with_only_integration_tests() {
  local package
  for package in $(packages_with_integration_tests); do
    grep -hE '^func (Test|Fuzz|Example)' "$package"/*_test.go | grep -v '^func TestIntegration' >/dev/null || echo "$package"
  done
}

# go list -export compiles without linking, which would take most of the time.
compile_tests() {
  local status=0 module
  for module in . $(modules_with_tests); do
    go list -C "$module" -export -test ./... >/dev/null || status=$?
  done
  return $status
}

test_go() {
  echo "==> Tests that need only Go"
  local packages
  packages=$(go list ./... | grep -vxF "$(go list "${server_packages[@]}" $(packages_with_only_integration_tests))")
  ROLLOUT_PIN_SAMPLE=${ROLLOUT_PIN_SAMPLE:-1} ROLLOUT_PIN_ONLY_GO=1 go test -timeout 30m -skip '^TestIntegration' "$@" $packages
}

test_integration() {
  KUBEBUILDER_ASSETS=$(hack/tool.sh kube)
  ROLLOUT_PIN_KUSTOMIZE=$(hack/tool.sh kustomize)
  ROLLOUT_PIN_KREW=$(hack/tool.sh krew)
  ROLLOUT_PIN_FLUX=$(hack/tool.sh flux)
  ROLLOUT_PIN_HELM=$(hack/tool.sh helm)
  export KUBEBUILDER_ASSETS ROLLOUT_PIN_KUSTOMIZE ROLLOUT_PIN_KREW ROLLOUT_PIN_FLUX ROLLOUT_PIN_HELM
  local status=0 mixed module launcher

  echo "==> Tests with real programs"
  mixed=$(packages_with_integration_tests | grep -vxF "$(printf '%s\n' "${server_packages[@]}")")
  go test -timeout 30m -run '^TestIntegration' "$@" $mixed || status=$?

  echo "==> Tests on an API server"
  # One at a time: the tests of wait have steps that must end within its holds.
  go test -p 1 -timeout 30m "$@" "${server_packages[@]}" || status=$?

  for module in $(modules_with_tests); do
    echo "==> Tests of $module"
    launcher=
    # The tests of the image need podman as root, and GitHub's runner is an ordinary user.
    if [ "$module" = hack/release ] && [ -n "${GITHUB_ACTIONS:-}" ]; then
      launcher="sudo -E env 'PATH=$PATH'"
    fi
    # The tests that need Argo CD or helm-controller have make targets of their own.
    go test -C "$module" ${launcher:+-exec "$launcher"} -timeout 30m -skip '^Test(ArgoCD|HelmController)' "$@" ./... || status=$?
  done
  return $status
}

case ${1:-} in
compile) compile_tests ;;
go) test_go "${@:2}" ;;
integration) test_integration "${@:2}" ;;
*)
  echo "usage: test.sh compile|go|integration [FLAG...]" >&2
  exit 2
  ;;
esac
