#!/usr/bin/env bash
# Lints the Go code of every module, and the GitHub workflows. golangci-lint includes
# go vet.
set -euo pipefail
cd "$(dirname "$0")/.."
. hack/env.sh
golangci=$(hack/tool.sh lint)/golangci-lint
actionlint=$(hack/tool.sh actionlint)/actionlint
since=$(awk '$1 == "new-from-rev:" { print $2 }' .golangci.yml)
git cat-file -e "$since" || { echo "lint needs the git history: run git fetch --unshallow" >&2; exit 2; }
export GOMEMLIMIT=${GOMEMLIMIT:-6GiB} # bounds what GOGC allows
# git status and git diff must not refresh the index, because a write to .git makes Go repeat
# the tests that run beside the linter.
export GIT_OPTIONAL_LOCKS=0 GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=diff.autoRefreshIndex GIT_CONFIG_VALUE_0=false
status=0

echo "==> Linting format and workflows"
if git ls-files -z '*.go' | xargs -0 gofmt -l | grep .; then status=1; fi
"$actionlint" .github/workflows/*.yml gitops/ci/rollouts.yml gitops/ci/approve.yml || status=$?

echo "==> Linting the main module"
# Older tests predate these three linters. All others see every line.
strict=errcheck,gocritic,revive
"$golangci" run --disable "$strict" --new-from-rev= ./... || status=$?
"$golangci" run --enable-only "$strict" ./... || status=$?

# golangci-lint keys its cache by the go.mod of the working folder. Linted from here through
# a workspace, a module reuses the analysis of Kubernetes, which takes minutes.
workspaces=$(mktemp -d)
trap 'rm -rf "$workspaces"' EXIT
for module in $(git ls-files 'hack/*/go.mod' test/go.mod test/gitops/go.mod); do
  module=${module%/go.mod}
  [ -n "$(git diff --name-only --diff-filter=d "$since" -- "$module/*.go"; git ls-files --others --exclude-standard "$module/*.go")" ] || continue
  echo "==> Linting new code in $module"
  export GOWORK=$workspaces/${module//\//-}.work
  go work init "$PWD/$module"
  "$golangci" run "./$module/..." || status=$?
done
exit $status
