#!/usr/bin/env bash
# Creates or updates the pull request comment with a report: comment.sh FILE
# It needs TOKEN and PULL_REQUEST. Each value of KEY has a comment of its own. BRANCH_COMMIT is the
# last commit of the pull request.
set -euo pipefail
marker="<!-- rollout-pin $(printf %s "${KEY:-}" | git hash-object --stdin | cut -c1-12) -->"
issues=$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/issues
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# In a file, the token stays out of the process list.
printf 'Authorization: Bearer %s\nContent-Type: application/json\n' "$TOKEN" >"$work/headers"
api() { curl -fsS --max-time 60 -H "@$work/headers" "$@"; }

method=POST url=$issues/$PULL_REQUEST/comments
for page in $(seq 50); do
  api -o "$work/page" "$url?per_page=100&page=$page"
  # Anyone can copy the marker, so the author counts too.
  id=$(jq --arg marker "$marker" 'first(.[] | select(.user.login == "github-actions[bot]" and (.body | startswith($marker))) | .id)' "$work/page")
  if [ -n "$id" ]; then
    method=PATCH url=$issues/comments/$id
    break
  fi
  [ "$(jq length "$work/page")" = 100 ] || break
done

{
  echo "$marker"
  # A failed run must not leave the previous verdict standing.
  if [ -s "$1" ]; then cat "$1"; else echo "**rollout-pin could not check this commit.** See the job log."; fi
  # The comment is edited in place, so its position does not tell which push it is about.
  if [ -n "${BRANCH_COMMIT:-}" ]; then printf '\n<sub>Checked commit %s.</sub>\n' "$BRANCH_COMMIT"; fi
} | jq -Rs '{body: .[:65536]}' | api -X "$method" --data-binary @- -o /dev/null "$url"
