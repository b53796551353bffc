#!/usr/bin/env bash
# Appends the files that `approve` writes to the report of a blocked pull request, with links to GitHub's editor:
#   approve-in-browser.sh JSON_REPORT MARKDOWN_REPORT FLAG_OF_CHECK...
# It needs PULL_REQUEST, BRANCH and BRANCH_COMMIT, and leaves the checkout as it found it.
set -euo pipefail
json=$1 markdown=$2
shift 2
exec </dev/null

offer_nothing() {
  echo "No approval in the browser: $1."
  exit 0
}

work=$(mktemp -d)
touch "$work/written" "$work/folders"
# The checkout also holds the reports and the output of earlier steps, so git must not clean it.
restore() {
  while IFS= read -r file; do
    if [ -e "$work/before/$file" ]; then cp -p "$work/before/$file" "./$file"; else rm -f "./$file"; fi
  done <"$work/written"
  sort -ru "$work/folders" | while IFS= read -r folder; do rmdir "./$folder" 2>/dev/null || true; done
  rm -rf "$work"
}
trap restore EXIT

# A deletion, a scale-down or an unknown effect deserves more thought than a paste.
jq -e '
  all(.findings[] | select(.severity == "error" and .suppressed == null); .rule == "rollout/not-allowed")
  and (.approve | length) == 1
  and all(.rollouts[]?, .nodePools[]?; .scaledDown == null and (.rolls == "no" or (.rolls == "yes" and .how == "Replace")))
' "$json" >/dev/null || offer_nothing "the change needs more than the approval of a plain rollout"
if grep -qxF '<!-- rollout-pin: incomplete -->' "$markdown"; then offer_nothing "the comment does not show every cause and pool"; fi

command=$(jq -r '.approve[0]' "$json")
[[ $command != *'$'* ]] || offer_nothing "the approve command has a placeholder"
arguments=${command#kubectl rollout-pin }
approve=(kubectl-rollout_pin)
# xargs removes the quotes, and unlike eval it runs nothing.
while IFS= read -r -d '' word; do approve+=("$word"); done < <(xargs printf '%s\0' <<<"${arguments% --reason *}")
[ "${approve[1]:-}" = approve ] || offer_nothing "the report has no approve command"

# For --fetch-public, the command names the new hosts with --fetch-allow, which would give them this job's
# logins and lift the other limits. So approve gets the download flags of the check instead.
if [[ " $* " == *" --fetch-public"[\ =]* ]]; then
  words=("${approve[@]}") approve=() previous=
  for word in "${words[@]}"; do
    [[ $word == --fetch-allow || $previous == --fetch-allow ]] || approve+=("$word")
    previous=$word
  done
  for word in "$@"; do
    if [[ $word == --fetch-allow* || $word == --fetch-public* || $previous == --fetch-allow ]]; then approve+=("$word"); fi
    previous=$word
  done
fi
approve+=(--reason "Pull request $PULL_REQUEST")

"${approve[@]}" --dry-run >"$work/plan" 2>"$work/warnings" || offer_nothing "approve failed"
if grep -q '^warning: the Argo CD preflight' "$work/warnings"; then offer_nothing "the Argo CD preflight may not see the approval"; fi
files=()
while IFS= read -r file; do files+=("$file"); done < <(sed -n '/^Would change these files:$/,/^[^ ]/s/^  //p' "$work/plan")
((${#files[@]} >= 1 && ${#files[@]} <= 3)) || offer_nothing "approve would change ${#files[@]} files"

for file in "${files[@]}"; do
  # A removed file ends with "(removed)". A name with an escape or a hidden secret is not the real one.
  [[ ${file##*/} == approval-*.yaml && $file != *\\* && $file != *REDACTED* ]] || offer_nothing "approve would do more than write approvals"
  folder=$(dirname "./$file")
  while [ ! -d "$folder" ]; do
    echo "$folder" >>"$work/folders"
    folder=$(dirname "$folder")
  done
  # The editor knows neither links nor submodules.
  [[ $file != /* && $file != ../* && ! -L $file && $(git -C "$folder" rev-parse --show-toplevel) == "$(pwd -P)" &&
    ./$(git -C "$folder" rev-parse --show-prefix) == "$folder/" ]] || offer_nothing "an approval is outside the repository"
  [ -z "$(git --literal-pathspecs status --porcelain --ignored -- "$file")" ] || offer_nothing "an earlier step has edited an approval"
  if [ -e "$file" ]; then
    mkdir -p "$(dirname "$work/before/$file")"
    cp -p "./$file" "$work/before/$file"
  fi
  printf '%s\n' "$file" >>"$work/written"
done
"${approve[@]}" >/dev/null 2>&1 || offer_nothing "approve failed"

check=(kubectl-rollout_pin check)
while (($#)); do
  case $1 in # These flags would overwrite the files of the first check.
    --report | --write-baseline) shift ;;
    --report=* | --write-baseline=*) ;;
    *) check+=("$1") ;;
  esac
  shift
done
"${check[@]}" >/dev/null 2>&1 || offer_nothing "the check would still fail"

git cat-file -e "$BRANCH_COMMIT^{commit}" 2>/dev/null || offer_nothing "the checkout lacks the branch's commit"
version() { git rev-parse -q --verify "$1:$2" || true; }

# jq 1.6 leaves parentheses unencoded, which would end a Markdown link.
encode() { jq -rn --arg text "$1" '$text | split("/") | map(@uri) | join("/")' | sed "s/(/%28/g; s/)/%29/g; s/'/%27/g; s/!/%21/g; s/\*/%2A/g"; }
escape() { jq -rn --arg text "$1" '$text | gsub("(?<c>[^A-Za-z0-9/.-])"; "&#\(.c | explode[0]);")'; }

show() {
  local file=$1 repository=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY branch path shown url fence='```'
  branch=$(encode "$BRANCH")
  path=$(encode "$file")
  shown=$(escape "$file")
  url="$repository/new/$branch?filename=$path"
  if [ -n "$(version HEAD "$file")" ]; then url=$repository/edit/$branch/$path; fi
  while grep -qF "$fence" "./$file"; do fence+='`'; done
  printf '\n<code>%s</code> ([open the editor](%s))\n\n%syaml\n' "$shown" "$url" "$fence"
  cat "./$file"
  echo "$fence"
}

for file in "${files[@]}"; do
  if [ "$(version HEAD "$file")" != "$(version "$BRANCH_COMMIT" "$file")" ]; then
    # The target branch has another version of the file, with which the paste would conflict.
    printf '\nUpdate this branch to approve in the browser.\n' >>"$markdown"
    exit 0
  fi
done

timing="The rollout starts when you merge. For a maintenance window or your own reason, use the command."
if grep -q '^Would keep these maintenance windows' "$work/plan"; then
  timing="**The rollout waits for the maintenance window of an earlier approval,** which these files keep, if a preflight checks the sync. To start earlier, use the command with \`--not-before\`."
elif jq -e 'any(.findings[]; .rule == "rollout/waits-for-window")' "$json" >/dev/null; then
  timing="**The rollout waits for the maintenance window of an earlier change,** if a preflight checks the sync. For your own reason, use the command."
fi
if grep -q '^Would drop these maintenance windows' "$work/plan"; then
  timing+=" **These files drop the maintenance window of an earlier approval.**"
fi
{
  printf '\n<details><summary><b>Or approve in the browser</b></summary>\n\n'
  echo "Copy each file, open its editor, replace all the text, and commit to this branch. $timing"
  for file in "${files[@]}"; do show "$file"; done
  printf '\n</details>\n'
} >"$work/offer"

# GitHub allows 65,536 characters, of which comment.sh needs a few. A truncated file must never be pasted.
(($(cat "$markdown" "$work/offer" | wc -c) <= 65536 - 256)) || offer_nothing "the comment would be too long"
cat "$work/offer" >>"$markdown"
