package citest

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	box       = "- [ ] **Approve this change.** A job commits these files to the branch."
	tickedBox = "- [x] **Approve this change.** A job commits these files to the branch."
	// reviewer has write access. The API names each user after their role.
	reviewer = "write"
)

// editEvent is the payload of issue_comment with the action edited.
type editEvent struct {
	Changes map[string]values `json:"changes"`
	Comment comment           `json:"comment"`
	Issue   map[string]int    `json:"issue"`
	Sender  values            `json:"sender"`
}

// edit changes a comment as a browser does, which sends CRLF.
func edit(c *comment, login, from, to string) editEvent {
	event := editEvent{Changes: map[string]values{"body": {"from": c.Body}}, Issue: map[string]int{"number": 7}, Sender: values{"login": login, "type": "User"}}
	text := strings.Replace(strings.ReplaceAll(c.Body, "\r", ""), from, to, 1)
	c.Body = strings.ReplaceAll(strings.TrimSpace(text), "\n", "\r\n")
	event.Comment = *c
	return event
}

func (p *pullRequest) tick(login string) editEvent {
	p.t.Helper()
	require.Contains(p.t, p.report(), box, p.log)
	return edit(p.api.reportComment(), login, box, tickedBox)
}

// deliver runs approve.yml for an event, without a checkout, and returns the job's reply.
func (p *pullRequest) deliver(event editEvent) string {
	p.t.Helper()
	jobs := readYAML[workflow](p.t, cmp.Or(p.approveWorkflow, filepath.Join(p.root, "gitops", "ci", "approve.yml"))).Jobs
	require.Len(p.t, jobs, 1)
	job := jobs["commit-approval"]
	payload, err := json.Marshal(event)
	require.NoError(p.t, err)
	run := &githubRun{t: p.t, temp: p.t.TempDir(), context: values{
		"github.event.issue.pull_request": "true", "github.event.comment.user.login": event.Comment.User["login"], "github.token": readToken,
	}}
	if job.Permissions["contents"] == "write" {
		run.context["github.token"] = writeToken
	}
	eventFile := filepath.Join(run.temp, "event.json")
	require.NoError(p.t, os.WriteFile(eventFile, payload, 0o600))
	run.Runner = Runner{Dir: p.t.TempDir(), Env: append(slices.Clone(p.env), "GITHUB_EVENT_PATH="+eventFile)}
	if !truthy(run.evaluate(job.If)) {
		return ""
	}

	commentsBefore := len(p.api.comments)
	for _, s := range job.Steps {
		require.Empty(p.t, s.Uses, "a job that can commit runs no action")
		run.step(s)
	}
	var reply string
	for _, c := range p.api.comments[commentsBefore:] {
		reply += c.Body
	}
	assert.Equal(p.t, reply == "" || strings.HasPrefix(reply, "Committed"), run.err == nil, run.log.String())
	return reply
}

// newBlockedPullRequest has a comment with the box.
func newBlockedPullRequest(t *testing.T) *pullRequest {
	t.Helper()
	p := newPullRequest(t, "", moveZone)
	p.use(boxForm)
	p.requireBlock()
	return p
}

func TestIntegrationTickCommitsTheApproval(t *testing.T) {
	p := newBlockedPullRequest(t)
	blocked := p.api.head()
	assert.Regexp(t, "(?s)```text\nWould approve:\n  replace MachineDeployment/default/shop-md-0.*```\n\n\\*\\*Verdict: needs an approval: rolls 4 machines[^\n]*\n\n<!-- [^\n]* -->\n\n"+regexp.QuoteMeta(box)+"\n\n<sub>", p.report())

	event := p.tick("maintain")
	p.requireBlock() // A run for an edited description comes between the tick and its job.
	reply := p.deliver(event)

	assert.Contains(t, reply, p.api.head())
	assert.Equal(t, blocked, p.revision(`"$BOT_BRANCH^"`))
	assert.Contains(t, p.must(`git log -1 --format=%b "$BOT_BRANCH"`), "[dependabot skip]")
	assert.Equal(t, "maintain", strings.TrimSpace(p.must(`git log -1 --format='%(trailers:key=Approved-by,valueonly)' "$BOT_BRANCH"`)))
	assert.Contains(t, p.must(`git show "$BOT_BRANCH"`), "reason: Pull request 7\n")

	approved := p.api.head()
	assert.Contains(t, p.deliver(event), "the branch has a newer commit", "the event is repeated")
	assert.Empty(t, p.deliver(edit(p.api.reportComment(), reviewer, tickedBox, box)), "unticking revokes nothing")
	assert.Equal(t, approved, p.api.head())
	p.requirePass()
}

// withStoredFiles returns the comment with other files in its hidden line.
func (p *pullRequest) withStoredFiles(files ...values) string {
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	require.NoError(p.t, json.NewEncoder(w).Encode(map[string]any{"commit": p.api.head(), "files": files}))
	require.NoError(p.t, w.Close())
	return regexp.MustCompile(`<!-- rollout-pin-offer \S+`).ReplaceAllString(p.report(), "<!-- rollout-pin-offer "+base64.StdEncoding.EncodeToString(packed.Bytes()))
}

func TestIntegrationTickCommitsNothing(t *testing.T) {
	const push = `git update-ref "refs/heads/$BOT_BRANCH" "$(git commit-tree -p "$BOT_BRANCH" -m push "$BOT_BRANCH^{tree}")"`
	tickWithPath := func(file values) func(*pullRequest) editEvent {
		return func(p *pullRequest) editEvent {
			p.api.reportComment().Body = p.withStoredFiles(values{"path": "approval-a.yaml", "contents": ""}, file)
			return p.tick(reviewer)
		}
	}
	const otherPath = "neither an approval nor a kustomization"
	tests := []struct {
		name  string
		event func(*pullRequest) editEvent
		// wantReply is empty if the job ignores the edit.
		wantReply string
	}{
		{"a push before the tick, without a new report", func(p *pullRequest) editEvent {
			p.must(push)
			return p.tick(reviewer)
		}, "the branch has a newer commit"},
		{"a push before the tick, with a new report", func(p *pullRequest) editEvent {
			outdatedPage := *p.api.reportComment()
			p.commit(botBranch, "perl -pi -e 's/replicas: 4/replicas: 0/' clusters/shop.yaml")
			p.requireBlock()
			require.Len(p.t, p.api.comments, 1)
			require.Contains(p.t, p.report(), box)
			return edit(&outdatedPage, reviewer, box, tickedBox)
		}, "the comment has been replaced"},
		{"a push before the job starts", func(p *pullRequest) editEvent {
			event := p.tick(reviewer)
			p.must(push)
			return event
		}, "the branch has a newer commit"},
		{"a push while the job runs", func(p *pullRequest) editEvent {
			p.api.beforeCommit = func() { p.must(push) }
			return p.tick(reviewer)
		}, "expected the branch to point to"},
		{"an untick before the job starts", func(p *pullRequest) editEvent {
			event := p.tick(reviewer)
			edit(p.api.reportComment(), reviewer, tickedBox, box)
			return event
		}, "has changed since the tick"},
		{"triage access", func(p *pullRequest) editEvent { return p.tick("triage") }, "has no write access"},
		{"an unknown user", func(p *pullRequest) editEvent { return p.tick("stranger") }, "could not be read"},
		{"a bot", func(p *pullRequest) editEvent {
			event := p.tick(reviewer)
			event.Sender["type"] = "Bot"
			return event
		}, "only a person"},
		{"somebody else's comment with a copied box", func(p *pullRequest) editEvent {
			p.api.post("read", p.report())
			return edit(&p.api.comments[1], reviewer, box, tickedBox)
		}, ""},
		{"another workflow's comment that quotes a box", func(p *pullRequest) editEvent {
			p.api.post(actionsBot, "Plan:\n"+p.report())
			return edit(&p.api.comments[1], reviewer, box, tickedBox)
		}, ""},
		{"a box that is not at the end", func(p *pullRequest) editEvent {
			p.api.reportComment().Body += "```\n\n</details>\n\n<sub>Checked commit 0.</sub>\n"
			return p.tick(reviewer)
		}, ""},
		{"an edit of the text", func(p *pullRequest) editEvent { return edit(p.api.reportComment(), reviewer, "Would", "Will") }, ""},
		{"an edit that does more than tick", func(p *pullRequest) editEvent {
			return edit(p.api.reportComment(), reviewer, "-->\n\n"+box, "-->\nmore\n"+tickedBox)
		}, "did more than tick"},
		{"a manifest", tickWithPath(values{"path": "clusters/shop.yaml", "contents": ""}), otherPath},
		{"a removed manifest", tickWithPath(values{"path": "clusters/shop.yaml"}), otherPath},
		{"a workflow", tickWithPath(values{"path": ".github/workflows/approval-a.yaml", "contents": ""}), otherPath},
		{"a path that goes up", tickWithPath(values{"path": "a/../.github/approval-a.yaml", "contents": ""}), otherPath},
		{"a path with a dot", tickWithPath(values{"path": "./.github/approval-a.yaml", "contents": ""}), otherPath},
		{"a protected branch", func(p *pullRequest) editEvent {
			p.api.isProtected = true
			return p.tick(reviewer)
		}, "GitHub refused the commit.\n\n    \"the branch\\n" + botBranch + " is protected\""},
		{"a closed pull request", func(p *pullRequest) editEvent {
			p.api.state = "closed"
			return p.tick(reviewer)
		}, "is closed"},
		{"a fork", func(p *pullRequest) editEvent {
			p.api.headRepository = "somebody/fleet"
			return p.tick(reviewer)
		}, "in a fork"},
		{"the default branch", func(p *pullRequest) editEvent {
			p.api.defaultBranch = botBranch
			return p.tick(reviewer)
		}, "never commits to the default branch"},
	}

	// One check serves all rows, each of which starts from its comment and commit.
	p := newBlockedPullRequest(t)
	api, blocked := *p.api, p.api.head()
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			p.t, *p.api = t, api
			p.api.comments = slices.Clone(api.comments)
			p.must(`git update-ref "refs/heads/$BOT_BRANCH" ` + blocked)

			reply := p.deliver(tt.event(p))

			if tt.wantReply == "" {
				assert.Empty(t, reply)
			} else {
				assert.Regexp(t, "^Nothing was approved: (?s:.*)"+regexp.QuoteMeta(tt.wantReply), reply)
			}
			assert.NotContains(t, p.must(`git log --format=%an "$BOT_BRANCH"`), actionsBot)
		})
	}
}

func TestIntegrationTickedApprovalCoversOnlyItsChange(t *testing.T) {
	const (
		newImage = `perl -pi -e 's/shop-md-1/shop-md-2/; s/node:1/node:2/' clusters/shop.yaml`
		// addPool adds a pool that the branch's edit rolls too.
		addPool = `perl -0777 -ne 'print((split /^---\n/m)[2])' clusters/shop.yaml | sed 's/^  name: shop-md-0/  name: shop-new/' >clusters/new.yaml`
	)
	p := newPullRequest(t, "", newImage)
	p.use(boxForm)
	p.approve()
	main, approved := p.revision("main"), p.api.head()

	for _, tt := range []struct {
		name, onMain, onBranch string
		// wantOffered is empty if the gate passes.
		wantOffered string
	}{
		{name: "a rebase", onMain: "echo notes >README.md", onBranch: "git rebase -q main"},
		{name: "another image", onBranch: "perl -pi -e 's/shop-md-2/shop-md-3/; s/node:2/node:3/' clusters/shop.yaml", wantOffered: "shop-md-0"},
		{name: "a revert of the approval", onBranch: "git revert -n HEAD", wantOffered: "shop-md-0"},
		{name: "a revert of the merged change", onMain: `git merge -q "$BOT_BRANCH"`, onBranch: "git merge -q main; git revert -n " + approved + "^", wantOffered: "shop-md-0"},
		{name: "a pool is added to the base", onMain: addPool, onBranch: "git merge -q -m update main; perl -pi -e 's/shop-md-1/shop-md-2/' clusters/new.yaml", wantOffered: "shop-new"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			p.t = t
			p.must("git checkout -qf --detach; git branch -f main " + main + `; git branch -f "$BOT_BRANCH" ` + approved)
			p.commit("main", tt.onMain)
			p.commit(botBranch, tt.onBranch)

			if tt.wantOffered == "" {
				p.requirePass()
				return
			}
			p.requireBlock()
			assert.Contains(t, p.report(), "Would approve:\n  replace MachineDeployment/default/"+tt.wantOffered)
			assert.Contains(t, p.report(), box)
		})
	}
}

func TestIntegrationDefaultBranchGetsNoBox(t *testing.T) {
	p := newPullRequest(t, "", moveZone)
	p.use(boxForm)
	p.context["github.event.repository.default_branch"] = botBranch

	p.requireNoOffer("no job commits to the default branch")
}

func TestIntegrationBoxShowsEveryChangeThatItApproves(t *testing.T) {
	const (
		pool     = `{apiVersion: karpenter.sh/v1, kind: NodePool, metadata: {name: p$i}, spec: {template: {spec: {expireAfter: 720h}}}}`
		addPools = `for i in $(seq 30); do echo "` + pool + `" >clusters/p$i.yaml; done`
	)
	p := newPullRequest(t, addPools, "perl -pi -e 's/720h/24h/' clusters/p*.yaml; rm clusters/p9.yaml")
	p.use(boxForm)

	report, offer, _ := strings.Cut(p.approve(), offerText)

	for i := range 30 {
		assert.Contains(t, report, fmt.Sprintf("NodePool p%d: ", i+1))
	}
	unfolded := regexp.MustCompile(`(?s)<details>.*?</details>`).ReplaceAllString(report, "")
	assert.Regexp(t, "NodePool p9: .*deletion", unfolded)
	assert.Contains(t, offer, "  delete NodePool/p9\n")
	assert.Contains(t, offer, "  apply NodePool/p8\n")
}

func TestIntegrationReportOutlastsAFailedRequest(t *testing.T) {
	p := newBlockedPullRequest(t)
	first := p.api.reportComment().ID
	p.commit(botBranch, "perl -pi -e 's/replicas: 4/replicas: 0/' clusters/shop.yaml")

	p.api.failingMethod = http.MethodPost
	p.requireBlock()
	assert.Equal(t, first, p.api.reportComment().ID)
	assert.Contains(t, p.log, "::warning::The pull request comment was not updated")

	p.api.failingMethod = http.MethodDelete
	p.requireBlock()
	assert.Len(t, p.api.comments, 2)
	assert.Contains(t, p.log, "::warning::The report was posted")
	assert.NotContains(t, p.log, "pull-requests: write")

	p.api.failingMethod = ""
	p.requireBlock()
	require.Len(t, p.api.comments, 1)
	assert.Contains(t, p.report(), "Would approve:\n  scale-down MachineDeployment/default/shop-md-0 (new size: 0)\n")
}

// The steps are those of docs/guides/blocked.md.
func TestIntegrationConflictIsResolvedInTheBrowser(t *testing.T) {
	p := newPullRequest(t, "", moveZone)
	p.use(boxForm)
	p.approve()
	p.commit("main", approveEarlierRollout("rollout-approvals"))

	p.commit(botBranch, "if git merge -q main; then exit 1; fi; git checkout -q main -- rollout-approvals")
	p.approve()

	assert.Regexp(t, "(?s)reason: earlier.*reason: Pull request 7", p.must(`git grep -h reason: "$BOT_BRANCH" -- rollout-approvals`))
}

func TestIntegrationInitWritesTheBoxOnlyIfAsked(t *testing.T) {
	p := newPullRequest(t, writeJob+"github", "")
	workflows := filepath.Join(p.dir, ".github", "workflows")
	p.workflow, p.approveWorkflow = filepath.Join(workflows, "rollouts.yml"), filepath.Join(workflows, "rollouts-approve.yml")
	assert.NoFileExists(t, p.approveWorkflow)
	assert.NotContains(t, p.must("cat .github/workflows/*"), "contents: write")

	p.commit("main", "git rm -qr .github; "+writeJob+"github --approve-in-comment")
	gate := readYAML[workflow](t, p.workflow)
	assert.Equal(t, values{"contents": "read", "pull-requests": "write"}, gate.Permissions)
	assert.Empty(t, gate.Jobs["rollouts"].Permissions)
	assert.Empty(t, readYAML[workflow](t, p.approveWorkflow).Permissions)

	p.commit(botBranch, "git merge -q -m update main; "+moveZone)
	p.form = boxForm // The workflow sets the input.
	p.approve()
}
