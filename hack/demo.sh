#!/usr/bin/env bash
# Runs the four checks, the function and the gate on the samples in examples/. None needs a cluster.
set -euo pipefail
binary=$(cd "$(dirname "${1:?usage: demo.sh BINARY}")" && pwd)/$(basename "$1")
cd "$(dirname "$0")/.."
unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE

heading() { printf '\n== %s\n' "$1"; }

# The demo fits two screens, so it shows the paragraphs of a report that a list selects, such as 1,3.
paragraphs() {
  awk -v wanted=",$1," 'BEGIN { RS = "" } index(wanted, "," NR ",") { if (shown++) print ""; print; next } { cut = 1 } END { if (cut) print "..." }' | wrap
}

# A report wraps its lines only on a terminal.
wrap() {
  awk '{
    match($0, /^ */)
    indent = substr($0, 1, RLENGTH) "  "
    while (length($0) > 100 && $1 != "kubectl") {
      end = 101
      while (end > 50 && substr($0, end, 1) != " ") end--
      if (end == 50) break
      print substr($0, 1, end - 1)
      $0 = indent substr($0, end + 1)
    }
    print
  }'
}

run() { # run EXIT_CODE PARAGRAPHS ARGUMENT...
  local status=0 report
  printf '$ kubectl rollout-pin %s\n' "${*:3}"
  report=$("$binary" "${@:3}" 2>"$log") || status=$?
  paragraphs "$2" <<<"$report"
  expect "$1" "$status"
}

expect() { # expect WANTED GOT
  [ "$1" = "$2" ] && return
  cat "$log" >&2
  echo "error: the exit code is $2, and should be $1" >&2
  return 1
}

log=$(mktemp)
trap 'rm -f "$log"' EXIT

echo "The samples contain deliberate mistakes, so every command except the first exits with code 1."
echo "Reports are shortened at \"...\". Run a command yourself to see its whole report."

heading "1. Which Secrets does a NodePool keep while it replaces its machines?"
run 0 1,5 explain -f examples/nodepool/recorded.yaml --now 2026-09-20T09:45:00Z

heading "2. Do the worker version pins and the version skew of a Cluster hold?"
run 1 1,3 check -f examples/pins/new.yaml --base examples/pins/base.yaml

heading "3. Does a Terraform MachinePool module keep its contract?"
run 1 1,2 lint examples/pool-module

heading "4. Did node configuration change without a version bump?"
run 1 1,2,5 render-version diff --base examples/render/old.yaml --head examples/render/new.yaml

# The function's standard output is for kustomize, and repeats as YAML what it tells the user.
heading "As a kustomize (KRM) function, the plugin fails a build that contains an invalid change"
echo '$ kubectl rollout-pin fn < examples/function.yaml > /dev/null'
status=0
"$binary" fn <examples/function.yaml >/dev/null 2>"$log" || status=$?
sed '/^assumes:/,$d' "$log" | wrap
echo ...
expect 1 "$status"

heading "In CI, check blocks a pull request to a Flux repository until someone approves the change"
hack/demo-repository.sh
echo '$ cd bin/demo'
(cd bin/demo && run 1 1,2,3 check --base-ref main --require-approval)

heading "To try the plugin on your own clusters, run make krew-install or make install, and then:"
cat <<'END'
kubectl rollout-pin explain -A              # the state of every pool in your management cluster
kubectl rollout-pin check --base-ref main   # which machines would your Git branch replace?
END
