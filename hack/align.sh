#!/usr/bin/env bash
# Raises the dependencies of the test modules to the versions in the top go.mod.
# The build cache is keyed by version, so one older golang.org/x/sys makes a module
# compile all of Kubernetes again. Run this after changing go.mod.
set -euo pipefail
cd "$(dirname "$0")/.."
required() { awk '$2 ~ /^v[0-9]/ && $3 != "=>" { print $1, $2 }' "$1" | LC_ALL=C sort; }
[ $# -gt 0 ] || set -- hack/tools/kube hack/tools/helm test test/gitops
for module; do
  LC_ALL=C join <(required go.mod) <(required "$module/go.mod") |
    awk '$2 != $3 { print "-require=" $1 "@" $2 }' | (cd "$module" && xargs go mod edit -fmt && go mod tidy)
done
