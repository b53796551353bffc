#!/usr/bin/env bash
# Runs every fuzz target of the tree for a while: hack/fuzz.sh [TIME] [PATTERN].
# What a target finds is written below testdata/fuzz of its package: commit it with
# the repair, and it is tested for ever. What it learns stays in Go's build cache, so
# the next run goes on from there.
set -uo pipefail
cd "$(dirname "$0")/.."
time=${1:-60s} pattern=${2:-.} status=0
while IFS=: read -r file line; do
  target=${line#func } target=${target%%(*}
  [[ "$(dirname "$file")/$target" =~ $pattern ]] || continue
  echo "== $target in $(dirname "$file")"
  # Go also minimizes each new interesting input, which could take the whole time.
  go test -vet=off "./$(dirname "$file")" -run '^$' -fuzz "^$target\$" -fuzztime "$time" -fuzzminimizetime 20x || status=1
done < <(git grep -o '^func Fuzz[A-Za-z]*(' -- '*_test.go')
exit $status
