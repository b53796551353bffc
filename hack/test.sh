#!/usr/bin/env bash
# Compiles the tests, or runs one of the two halves. Further arguments go to go test.
#
#   hack/test.sh compile       compiles all tests, including those of other modules, and runs none
#   hack/test.sh go            the tests that need only Go
#   hack/test.sh e2e           those of them that are below plugin/e2e
#   hack/test.sh integration   the tests with real components, which it builds first
#   hack/test.sh stage NAME    one stage of those, if the environment names the components
#
# A test of the second half is named TestIntegration..., or lies in a package of server_packages
# or in a module below test or hack. It skips with a reason if a program of the system is missing.
# ROLLOUT_PIN_REQUIRE=all turns those skips into failures.
#
# ROLLOUT_PIN_SAMPLE is the seed of the sample that sweeps take of their inputs, or "all". Without it,
# only the first half takes a sample.
set -euo pipefail
cd "$(dirname "$0")/.."
. hack/env.sh

# Every test of these packages runs on an API server.
server_packages=(./plugin/e2e/livetest ./plugin/e2e/policytest)

# These folders have tests, and are outside the main module. Each is a stage.
outside_tests() {
  local module
  printf '%s\n' test/*/ | sed 's|/$||'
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
    grep -hE '^func (Test|Fuzz|Example)' "$package"/*_test.go | grep -vE '^func (TestIntegration|TestMain\()' >/dev/null || echo "$package"
  done
}

# The plugin looks for the top of its repository, so Go keys many results by the times of these two
# folders. Any git command can change those, and they say nothing about the files.
pin_times_of_repository() { touch -c -t 200001010000 . .git 2>/dev/null || true; }

# go list -export compiles without linking, which would take most of the time.
compile_tests() {
  local status=0 module
  for module in . $(outside_tests); do
    go list -C "$module" -export -test ./... >/dev/null || status=$?
  done
  return $status
}

test_go() { # test_go PATTERN [FLAG...]
  echo "==> Tests that need only Go"
  pin_times_of_repository
  local packages
  packages=$(go list "$1" | grep -vxF $(go list -f '-e {{.ImportPath}}' "${server_packages[@]}" $(packages_with_only_integration_tests)))
  ROLLOUT_PIN_SAMPLE=${ROLLOUT_PIN_SAMPLE:-1} ROLLOUT_PIN_ONLY_GO=1 go test -timeout 90m -skip '^TestIntegration' "${@:2}" $packages
}

test_integration() {
  echo "==> Tests with real components"
  pin_times_of_repository
  KUBEBUILDER_ASSETS=$(hack/tool.sh kube)
  ROLLOUT_PIN_KUSTOMIZE=$(hack/tool.sh kustomize)
  ROLLOUT_PIN_KREW=$(hack/tool.sh krew)
  ROLLOUT_PIN_FLUX=$(hack/tool.sh flux)
  ROLLOUT_PIN_HELM=$(hack/tool.sh helm)
  export KUBEBUILDER_ASSETS ROLLOUT_PIN_KUSTOMIZE ROLLOUT_PIN_KREW ROLLOUT_PIN_FLUX ROLLOUT_PIN_HELM

  # A stage often waits for its servers, so several run at a time, the longest first.
  local longest=(test/gitops test/controllers "${server_packages[@]}" programs)
  printf '%s\n' "${longest[@]}" $(outside_tests) | awk '!seen[$0]++' |
    xargs -P 3 -I {} hack/test.sh stage {} "$@"
}

list_files() { git ls-files -z --cached --others --exclude-standard -- "$@"; }

# Go repeats a test only for the files of its own module, but the other modules build the plugin
# and apply the shipped manifests. So every file counts as their input, except for other modules' tests
# and tools, the READMEs, and the pages of the manual that the module's code does not name.
digest_of_inputs() { # digest_of_inputs MODULE
  local page named=("$1" examples gitops testdata)
  for page in $(grep -rhoE --include='*.go' '[[:alnum:]_-]+\.md' "$1"); do
    named+=("docs/*$page")
  done
  # A file that was deleted but is still in git's index gives an error, which changes the digest too.
  { list_files . ':!*_test.go' ':!*/testdata/*' ':!hack/*.go' ':!test/*.go' ':!docs' ':!*README.md' ':!CONTRIBUTING.md' && list_files "${named[@]}"; } |
    { xargs -0 cksum 2>&1 || true; } | git hash-object --stdin
}

test_module() { # test_module MODULE [FLAG...]
  local launcher= digest
  # The tests of the image need podman as root, and GitHub's runner is an ordinary user.
  if [ "$1" = hack/release ] && [ -n "${GITHUB_ACTIONS:-}" ]; then
    launcher="sudo -E env 'PATH=$PATH'"
  fi
  # GODEBUG is the only variable by which Go keys every test's result. Programs ignore an unknown setting in it.
  digest=$(digest_of_inputs "$1")
  # A generated CI job builds the plugin from the last commit.
  [ "$1" != hack/release ] || digest+=$(git rev-parse HEAD)
  export GODEBUG=${GODEBUG:+$GODEBUG,}inputs=$digest
  # The tests that need Argo CD or helm-controller have make targets of their own.
  go test -C "$1" ${launcher:+-exec "$launcher"} -timeout 120m -skip '^Test(ArgoCD|HelmController)' "${@:2}" ./...
}

test_stage() { # test_stage NAME [FLAG...]
  case $1 in
  hack/* | test/*) test_module "$@" ;;
  programs)
    go test -timeout 120m -run '^TestIntegration' "${@:2}" \
      $(packages_with_integration_tests | grep -vxF "$(printf '%s\n' "${server_packages[@]}")")
    ;;
  *) go test -timeout 120m "${@:2}" "$1" ;;
  esac
}

case ${1:-} in
compile) compile_tests ;;
go) test_go ./... "${@:2}" ;;
e2e) test_go ./plugin/e2e/... "${@:2}" ;;
integration) test_integration "${@:2}" ;;
stage) test_stage "${@:2}" ;;
*)
  echo "usage: test.sh compile|go|e2e|integration|stage NAME [FLAG...]" >&2
  exit 2
  ;;
esac
