#!/usr/bin/env bash
# Offers the files that `approve` writes to the reviewer of a blocked change:
#   offer.sh FORM REASON JSON_REPORT MARKDOWN_REPORT FLAG_OF_CHECK...
#
#   box    appends a box to the Markdown report; approve.yml commits the files when a reviewer ticks it
#   paste  appends the files, with links to GitHub's editor for BRANCH
#   log    prints the files, and needs no jq
#
# It runs at the top of the checkout, and leaves that as it found it. BRANCH_COMMIT is the branch's last commit.
set -euo pipefail
form=$1 reason=$2 json=$3 markdown=$4
shift 4
exec </dev/null

# The explanation must have no text of the change, because it is neither escaped nor masked.
offer_nothing() {
  echo "No approval in the browser: $1."
  if [ "$form" != log ]; then printf '\nNo approval in the browser: %s.\n' "$1" >>"$markdown"; fi
  exit 0
}

# approve.yml refuses that branch too.
if [[ $form == box && -n ${DEFAULT_BRANCH:-} && ${BRANCH:-} == "$DEFAULT_BRANCH" ]]; then offer_nothing "no job commits to the default branch, which is this pull request's own branch"; fi
if grep -qxF '<!-- rollout-pin: incomplete -->' "$markdown"; then offer_nothing "the report does not show every cause and pool"; fi

# The checkout also holds the reports and the output of earlier steps, so git must not clean it. A second index
# records the files that approve can edit, even if git ignores them. Its objects stay out of the repository, which
# a runner may keep, because such a file may be a decrypted secret.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -p "$(git rev-parse --git-path index)" "$work/index"
objects=$(cd "$(git rev-parse --git-path objects)" && pwd)
mkdir "$work/objects"
second_index() { GIT_INDEX_FILE=$work/index GIT_OBJECT_DIRECTORY=$work/objects GIT_ALTERNATE_OBJECT_DIRECTORIES=$objects git "$@"; }
record() {
  second_index ls-files -z --modified >"$work/edited" &&
    second_index ls-files -z --others --exclude=/.rollout-pin-cache -- '*.yaml' '*.yml' '*Kustomization' >>"$work/edited" &&
    second_index update-index -z --add --remove --stdin <"$work/edited" &&
    second_index write-tree
}
before=$(record)
trap 'second_index read-tree -m -u "$(record)" "$before"; rm -rf "$work"' EXIT

# approve writes nothing if it sees another change than the report shows, for example because a download fails.
status=0
kubectl-rollout_pin approve "$@" --offer-for "$json" --reason "$reason" >"$work/output" || status=$?
if [ "$status" = 1 ]; then offer_nothing "$(tail -n 1 "$work/output")"; fi
[ "$status" = 0 ] || offer_nothing "approve failed, and the job's log has its error"
if grep -q REDACTED "$work/output"; then offer_nothing "the files may contain a secret"; fi

after=$(record)
second_index diff-tree -r -z --name-only "$before" "$after" >"$work/changed"
files=()
while IFS= read -r -d '' file; do files+=("$file"); done <"$work/changed"
if ((${#files[@]} == 0)); then
  echo "An approval does not end this block."
  exit 0
fi

# blob prints the id of a file's content in a commit or tree, or nothing if that lacks the file.
blob() { second_index rev-parse -q --verify "$1:$2" || true; }
git cat-file -e "$BRANCH_COMMIT^{commit}" 2>/dev/null || offer_nothing "the checkout lacks the branch's commit"
written=() removed=()
for file in "${files[@]}"; do
  # approve.yml accepts the same paths.
  [[ /$file =~ /(approval-[^/]*\.yaml|kustomization\.ya?ml|Kustomization)$ && $file != .github/* && $file != *[[:cntrl:]]* ]] ||
    offer_nothing "approve would change a file that is neither an approval nor a kustomization, or is in .github"
  old=$(blob "$before" "$file")
  [ "$old" = "$(blob HEAD "$file")" ] || offer_nothing "an earlier step has edited a file that approve would change"
  [ "$old" = "$(blob "$BRANCH_COMMIT" "$file")" ] || offer_nothing "the target branch has another version of a file that approve would change, so update this branch"
  if [ -e "$file" ]; then written+=("$file"); else removed+=("$file"); fi
done
if [[ $form == paste && (${#written[@]} -gt 3 || ${#removed[@]} -gt 0) ]]; then
  offer_nothing "approve would write more than three files or remove one, which needs the command or the action's input approve"
fi

check=(kubectl-rollout_pin check)
while (($#)); do
  case $1 in # These flags would overwrite the files of the first check.
    --report | --write-baseline) shift ;;
    --report=* | --write-baseline=*) ;;
    *) check+=("$1") ;;
  esac
  shift
done
"${check[@]}" >/dev/null 2>&1 || offer_nothing "the check would still fail with the approval"

# lines prints a file, and ends its last line.
lines() { awk 1 <"$1"; }

# code_block LANGUAGE FILE chooses a fence that the file cannot close.
code_block() {
  local fence='```'
  while grep -qF "$fence" "$2"; do fence+='`'; done
  printf '\n%s%s\n' "$fence" "$1"
  lines "$2"
  echo "$fence"
}

own_reason="For a maintenance window or your own reason, use the command."

log_form() {
  printf "\nTo approve in the browser, make these edits in the web editor, and commit them to this branch. %s\n\n" "$own_reason"
  cat "$work/output"
  for file in "${files[@]}"; do
    if [ -e "$file" ]; then
      printf '\n----- Replace all the text of %s -----\n' "$file"
      lines "./$file"
      echo "----- End of the file -----"
    else
      printf '\n----- Delete %s -----\n' "$file"
    fi
  done
}

# jq 1.6 leaves parentheses unencoded, which would end a Markdown link.
encode() { jq -rn --arg text "$1" '$text | split("/") | map(@uri) | join("/")' | sed "s/(/%28/g; s/)/%29/g; s/'/%27/g; s/!/%21/g; s/\*/%2A/g"; }
escape() { jq -rn --arg text "$1" '$text | gsub("(?<c>[^A-Za-z0-9/.-])"; "&#\(.c | explode[0]);")'; }

paste_form() {
  local repository=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY branch path url
  branch=$(encode "${BRANCH:?}")
  printf '\n<details><summary><b>Or approve in the browser</b></summary>\n'
  code_block text "$work/output"
  printf '\nCopy each file, open its editor, replace all the text, and commit to this branch. %s\n' "$own_reason"
  for file in "${files[@]}"; do
    path=$(encode "$file")
    url="$repository/new/$branch?filename=$path"
    if [ -n "$(blob HEAD "$file")" ]; then url=$repository/edit/$branch/$path; fi
    printf '\n<code>%s</code> ([open the editor](%s))\n' "$(escape "$file")" "$url"
    code_block yaml "./$file"
  done
  printf '\n</details>\n'
}

# The hidden line has the branch's commit and the files, as compressed JSON. approve.yml expects it and the box at
# the end of the comment, where the change can put no text. The box must name no issue, since closing that would tick it.
box_form() {
  local stored
  for file in "${files[@]}"; do
    if [ -e "$file" ]; then
      second_index cat-file blob "$after:$file" | base64 | tr -d '\n' >"$work/contents"
      jq -n --arg path "$file" --rawfile contents "$work/contents" '{$path, $contents}'
    else
      jq -n --arg path "$file" '{$path}'
    fi
  done >"$work/files"
  stored=$(jq -cs --arg commit "$BRANCH_COMMIT" '{$commit, files: .}' "$work/files" | gzip -9n | base64 | tr -d '\n')
  printf '\n**Or approve in the browser.** %s\n' "$own_reason"
  code_block text "$work/output"
  # The report's first verdict is repeated, so that the box says what it approves.
  printf '\n%s\n' "$(grep -m 1 '^\*\*Verdict: ' "$markdown")"
  printf '\n<!-- rollout-pin-offer %s -->\n\n' "$stored"
  echo '- [ ] **Approve this change.** A job commits these files to the branch.'
}

case $form in
  log) log_form; exit 0 ;;
  paste) paste_form >"$work/offer" ;;
  box) box_form >"$work/offer" ;;
esac
# GitHub allows 65,536 characters, of which comment.sh needs a few. A truncated file must never be committed.
(($(cat "$markdown" "$work/offer" | wc -c) <= 65536 - 256)) || offer_nothing "the comment would be too long"
cat "$work/offer" >>"$markdown"
