package citest

import (
	"cmp"
	"html"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

const (
	botBranch = "renovate/a(1)#b"
	// moveZone is a plain rollout.
	moveZone = "perl -pi -e 's/failureDomain: c/failureDomain: b/' clusters/shop.yaml"
	// offerText begins approve's output in every form of the offer.
	offerText = "Would approve"
)

// form is a way to offer the approval, as offer.sh names it.
type form string

const (
	boxForm   form = "box"
	pasteForm form = "paste"
	// logForm is that of GitLab.
	logForm form = "log"
)

var forms = []form{boxForm, pasteForm, logForm}

// pullRequest is a branch of the repository that the example workflow checks.
type pullRequest struct {
	*job
	api    *githubAPI
	form   form
	inputs values
	// workflow replaces the example workflow, and cache keeps what actions/cache saves. Both are optional.
	workflow, cache string
	// approveWorkflow replaces the shipped approve.yml.
	approveWorkflow string
	// beforeAction stands for the earlier steps of the workflow.
	beforeAction string
	// log is that of the last check.
	log string
}

// newPullRequest runs a script on main, and then another one on the branch. It commits what each leaves behind.
func newPullRequest(t *testing.T, onMain, onBranch string) *pullRequest {
	t.Helper()
	realtest.Program(t, "jq")
	p := &pullRequest{job: newJob(t, release(t)), form: pasteForm}
	p.installKubectl()
	p.api = newGitHubAPI(p.job)
	url := serve(t, p.api.handler())
	p.env = append(p.env, "BOT_BRANCH="+botBranch, "GITHUB_API_URL="+url, "GITHUB_GRAPHQL_URL="+url+"/graphql")
	p.inputs = values{"release-url": p.releaseURL}
	p.context = values{
		"github.token": readToken, "github.event.pull_request.number": "7",
		"github.event.pull_request.head.repo.full_name": "org/fleet", "github.event.pull_request.head.ref": botBranch,
	}
	p.commit("main", onMain)
	p.must(`git branch "$BOT_BRANCH"`)
	p.commit(botBranch, onBranch)
	return p
}

func (p *pullRequest) use(f form) {
	p.form = f
	if f == boxForm {
		p.inputs["approve"] = "true"
	}
}

// beforeEachCommand makes the job install a plugin that first runs a script.
func (p *pullRequest) beforeEachCommand(script string) {
	p.releaseURL = serve(p.t, http.FileServerFS(releaseWith(p.t, script)))
	p.inputs["release-url"] = p.releaseURL
}

func (p *pullRequest) commit(branch, script string) {
	p.t.Helper()
	p.must("git checkout -qf '" + branch + "'; git clean -qfd\n" + script + "\ngit add .; git commit -q --allow-empty -m edit")
}

// check runs the job on the merge commit, and returns its log. Besides reports, the checkout must not change.
func (p *pullRequest) check() (log string, passed bool) {
	p.t.Helper()
	p.must(`git update-ref refs/remotes/origin/main main; git checkout -qf --detach main; git clean -qfd
		git merge -q --no-ff -m merge "$BOT_BRANCH"; echo 'of an earlier step' >output.txt; ` + p.beforeAction)
	head := p.revision(`"$BOT_BRANCH"`)

	const listFiles = `git ls-files --stage; find . \( -name .git -o -name .rollout-pin-cache \) -prune -o -name 'rollout-pin.*' -o -type d -print -o -type f -exec cksum {} + | sort`
	before := p.must(listFiles)
	var err error
	if p.form == logForm {
		p.log, err = p.runPipeline(head)
	} else {
		p.context["github.event.pull_request.head.sha"] = head
		r := p.runner()
		r.Inputs, r.Context, r.Cache = p.inputs, p.context, p.cache
		p.log, err = r.GitHub(p.t, cmp.Or(p.workflow, filepath.Join(r.PublishedAction, "rollouts.yml")))
	}
	assert.Equal(p.t, before, p.must(listFiles))
	return p.log, err == nil
}

// runPipeline runs GitLab's job in a merged results pipeline. Its image has no jq.
func (p *pullRequest) runPipeline(head string) (string, error) {
	p.must(`printf '#!/bin/sh\nexit 127\n' >"${PATH%%:*}/jq"; chmod +x "${PATH%%:*}/jq"`)
	return p.gitlabWith(values{
		"ROLLOUT_PIN_RELEASE_URL": p.releaseURL, "ROLLOUT_PIN_MANIFESTS": p.inputs["path"], "ROLLOUT_PIN_ARGS": p.inputs["args"],
		"CI_MERGE_REQUEST_IID": "7", "CI_MERGE_REQUEST_SOURCE_BRANCH_SHA": head,
	})
}

// report returns what the reviewer reads: the action's comment, or GitLab's log.
func (p *pullRequest) report() string {
	if p.form == logForm {
		return p.log
	}
	return p.api.reportComment().Body
}

func (p *pullRequest) requireBlock() {
	p.t.Helper()
	log, passed := p.check()
	require.False(p.t, passed, log)
}

func (p *pullRequest) requirePass() {
	p.t.Helper()
	log, passed := p.check()
	require.True(p.t, passed, log)
	assert.NotContains(p.t, p.report(), "in the browser")
}

// requireNoOffer checks the pull request, which must be blocked, and returns the log.
func (p *pullRequest) requireNoOffer(reason string) string {
	p.t.Helper()
	p.requireBlock()
	assert.Contains(p.t, p.report(), "rollout-pin")
	assert.Contains(p.t, p.report(), reason)
	assert.Contains(p.t, p.log, reason)
	assert.NotContains(p.t, p.report(), offerText)
	assert.NotContains(p.t, p.report(), "[ ]")
	return p.log
}

// approve checks the pull request, and does what the offer says. The gate must then pass. It returns the report
// with the offer.
func (p *pullRequest) approve() string {
	p.t.Helper()
	if p.form != boxForm {
		files := p.offer()
		report := p.report()
		p.paste(files, "\n")
		return report
	}

	p.requireBlock()
	report := p.report()
	require.Contains(p.t, p.deliver(p.tick(reviewer)), "Committed the approval")
	p.requirePass()
	return report
}

// offeredFile has no content if the file is to be deleted.
type offeredFile struct{ path, editor, content string }

var (
	fileInComment = regexp.MustCompile("<code>(.*)</code> \\(\\[open the editor\\]\\(([^()]*)\\)\\)\n\n(`{3,})yaml\n")
	fileInLog     = regexp.MustCompile(`(?m)^----- (?:Delete (.*) -----|Replace all the text of (.*) -----\n((?s:.*?))^----- End of the file -----)$`)
)

// offer checks the pull request, which must be blocked, and returns the files to paste.
func (p *pullRequest) offer() []offeredFile {
	p.t.Helper()
	p.requireBlock()

	files := filesInLog(p.log)
	for _, match := range fileInComment.FindAllStringSubmatch(p.report(), -1) {
		_, rest, _ := strings.Cut(p.report(), match[0])
		content, _, isClosed := strings.Cut(rest, "\n"+match[3]+"\n")
		require.True(p.t, isClosed, p.report())
		files = append(files, offeredFile{html.UnescapeString(match[1]), strings.TrimPrefix(match[2], p.releaseURL), content + "\n"})
	}
	require.NotEmpty(p.t, files, "%s\n%s", p.log, p.report())
	return files
}

func filesInLog(log string) []offeredFile {
	var files []offeredFile
	for _, match := range fileInLog.FindAllStringSubmatch(log, -1) {
		files = append(files, offeredFile{path: match[1] + match[2], content: match[3]})
	}
	return files
}

// paste commits the files to the branch, as a web editor does. The gate must then pass.
func (p *pullRequest) paste(files []offeredFile, lineEnd string) {
	p.t.Helper()
	p.must(`git checkout -qf "$BOT_BRANCH"; git clean -qfd`)
	for _, f := range files {
		name := filepath.Join(p.dir, f.path)
		if f.content == "" {
			require.NoError(p.t, os.Remove(name))
			continue
		}
		require.NoError(p.t, os.MkdirAll(filepath.Dir(name), 0o700))
		require.NoError(p.t, os.WriteFile(name, []byte(strings.ReplaceAll(f.content, "\n", lineEnd)), 0o600))
	}
	p.must("git add .; git commit -qm approve")
	p.requirePass()
}
