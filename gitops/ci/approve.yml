# Commits an approval when a reviewer ticks the box in the comment of the workflow rollouts.
# That workflow must give its action the input approve: "true".
#
# This job can write to branches. So it checks nothing out, and reads the comment only as data.
# It reports no result: only the next run of rollouts can pass the pull request.
name: rollouts-approve
on:
  issue_comment:
    types: [edited]
permissions: {}
jobs:
  commit-approval:
    if: github.event.issue.pull_request && github.event.comment.user.login == 'github-actions[bot]'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      contents: write
      pull-requests: write
    steps:
    - name: Commit the approval
      shell: bash
      env:
        # A commit with the token of a GitHub App starts the workflows without a further click.
        TOKEN: ${{ github.token }}
      run: |
        cd "$(mktemp -d)"
        trap 'rm -rf "$PWD"' EXIT
        # In a file, the token stays out of the process list.
        printf 'Authorization: Bearer %s\nContent-Type: application/json\n' "$TOKEN" >headers
        api() { curl -fsS --max-time 60 -H @headers "$@"; }
        repository=$GITHUB_API_URL/repos/$GITHUB_REPOSITORY
        event() { jq -r "$1" "$GITHUB_EVENT_PATH"; }
        number=$(event .issue.number) login=$(event .sender.login)

        reply() {
          echo "$1"
          jq -n --arg body "$1" '{$body}' | api --data-binary @- -o /dev/null "$repository/issues/$number/comments"
        }
        refuse() {
          reply "Nothing was approved: $1"
          exit 1
        }
        retry="To try again, untick the box and tick it."

        # Browsers send CRLF. The comment ends with the offer, the box and the checked commit, with blank lines between.
        text() { printf '%s\n' "$(jq -r "$1" "$2" | tr -d '\r')"; }
        text .changes.body.from "$GITHUB_EVENT_PATH" >before
        text .comment.body "$GITHUB_EVENT_PATH" >after
        from_end() { tail -n "$1" "$2" | sed -n 1p; }
        label='**Approve this change.** A job commits these files to the branch.'
        if [[ $(event .comment.user.login) != 'github-actions[bot]' || $(sed -n 1p after) != '<!-- rollout-pin '* ||
          $(from_end 3 after) != '- ['[xX]"] $label" || $(from_end 3 before) == '- ['[xX]"] $label" ]]; then
          echo "This edit does not tick the box of rollout-pin."
          exit 0
        fi

        [ "$(event .sender.type)" = User ] || refuse "only a person can tick the box."
        api -o permission "$repository/collaborators/$login/permission" || refuse "the permission of @$login could not be read. $retry"
        # GitHub reports the role maintain as write, and triage as read.
        [[ $(jq -r .permission permission) =~ ^(admin|write)$ ]] || refuse "@$login has no write access."
        box_line=$(($(wc -l <after) - 2))
        sed "${box_line}s/^- \[[xX]\]/- [ ]/" after | cmp -s - before || refuse "the edit did more than tick the box. Run the workflow rollouts again for a new comment."
        api -o comment "$repository/issues/comments/$(event .comment.id)" || refuse "the comment has been replaced, or could not be read. Tick the box of the newest report."
        text .body comment | cmp -s - after || refuse "the comment has changed since the tick."

        from_end 5 after | sed -n 's/^<!-- rollout-pin-offer \(.*\) -->$/\1/p' | base64 -d | gzip -d >offer ||
          refuse "the comment has no files. Run the workflow rollouts again for a new comment."
        jq -e '.files | length > 0 and all(.[].path;
          test("(\\A|/)(approval-[^/]*\\.yaml|kustomization\\.ya?ml|Kustomization)\\z")
          and (test("\\A\\.github/|(\\A|/)\\.{0,2}/|[[:cntrl:]]") | not))' offer >/dev/null ||
          refuse "a file is neither an approval nor a kustomization, or is in .github."

        api -o pull "$repository/pulls/$number" || refuse "the pull request could not be read. $retry"
        [ "$(jq -r .state pull)" = open ] || refuse "the pull request is closed."
        [ "$(jq -r .head.repo.full_name pull)" = "$GITHUB_REPOSITORY" ] || refuse "the branch is in a fork."
        # The reviewer has not seen the hidden files. In a promotion from main to prod, a commit would deploy them unreviewed.
        default_branch=$(jq -r '.base.repo.default_branch // ""' pull)
        [ "$(jq -r .head.ref pull)" != "${default_branch:-$(event .repository.default_branch)}" ] ||
          refuse "this job never commits to the default branch. Run approve on another branch, and open a pull request from that."
        [ "$(jq -r .head.sha pull)" = "$(jq -r .commit offer)" ] || refuse "the branch has a newer commit than this report. Wait for the report on that commit."

        # With expectedHeadOid, GitHub also refuses a push that arrives from now on.
        jq --slurpfile pull pull --arg number "$number" --arg login "$login" '{
          query: "mutation($input: CreateCommitOnBranchInput!) { createCommitOnBranch(input: $input) { commit { oid } } }",
          variables: {input: {
            branch: {repositoryNameWithOwner: env.GITHUB_REPOSITORY, branchName: $pull[0].head.ref},
            expectedHeadOid: .commit,
            message: {headline: "Approve the rollout of pull request \($number)", body: "[dependabot skip]\n\nApproved-by: \($login)"},
            fileChanges: {
              additions: [.files[] | select(has("contents")) | {path, contents}],
              deletions: [.files[] | select(has("contents") | not) | {path}]
            }
          }}
        }' offer >mutation
        if ! api --data-binary @mutation -o result "$GITHUB_GRAPHQL_URL"; then
          reply "GitHub did not confirm the commit. If the branch lacks it, untick the box and tick it."
          exit 1
        fi
        # An error comes with status 200. Its message may quote the branch's name, so it becomes one line of a code block.
        commit=$(jq -r '.data.createCommitOnBranch.commit.oid // ""' result)
        [ -n "$commit" ] || refuse "GitHub refused the commit."$'\n\n    '"$(jq '[.errors[]?.message] | join(" ")' result)"
        reply "Committed the approval of @$login as $commit. If the pull request shows *Approve workflows to run*, select it, so that the check runs again."
