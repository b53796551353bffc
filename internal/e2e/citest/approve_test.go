package citest

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

// installKubectl lets the job's scripts run `kubectl rollout-pin`, as a user does.
func (j *job) installKubectl() {
	self, err := os.Executable()
	require.NoError(j.t, err)
	bin := j.t.TempDir()
	launcher := "#!/usr/bin/env bash\nshift\nexec -a " + programName + " '" + self + "' \"$@\"\n"
	require.NoError(j.t, os.WriteFile(filepath.Join(bin, "kubectl"), []byte(launcher), 0o700))
	j.env = append(j.env, "PATH="+bin+":"+os.Getenv("PATH"))
}

// checkMergeCommit runs the generated workflow on what GitHub checks out: the author's branch, merged into main.
func (j *job) checkMergeCommit(author *job) (string, error) {
	j.must("git fetch -q '" + author.dir + `' topic; git update-ref refs/remotes/origin/main main
		git checkout -q --detach main; git merge -q --no-ff -m merge FETCH_HEAD`)
	r := j.runner()
	r.Inputs, r.Context = values{"release-url": j.releaseURL}, j.context
	return r.GitHub(j.t, filepath.Join(j.dir, ".github", "workflows", "rollouts.yml"))
}

func TestIntegrationCommentedCommandApprovesOnlyTheAuthorsChange(t *testing.T) {
	realtest.Program(t, "jq")
	for name, c := range map[string]struct{ fromFork, beforePasting string }{
		"the author has not fetched": {},
		"the author has fetched":     {beforePasting: "git fetch -q"},
		"the author has merged main": {beforePasting: "git fetch -q; git merge -q -m update origin/main"},
		"origin is a fork":           {fromFork: "true", beforePasting: "git remote rename origin upstream; git fetch -q upstream"},
	} {
		t.Run(name, func(t *testing.T) {
			var posted comment
			api := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.Method == http.MethodPost {
					assert.NoError(t, json.NewDecoder(r.Body).Decode(&posted))
				}
				assert.NoError(t, json.NewEncoder(w).Encode([]comment{}))
			})
			j := newJob(t, release(t))
			j.installKubectl()
			j.env = append(j.env, "GITHUB_API_URL="+serve(t, api))
			j.context = values{
				"github.token": "made-up", "github.event.pull_request.number": "7",
				"github.event.pull_request.head.repo.full_name": "org/fleet", "github.event.pull_request.head.repo.fork": c.fromFork,
			}
			j.must(`git checkout -q main; sed s/shop/blog/g clusters/shop.yaml >clusters/blog.yaml
				kubectl rollout-pin init --write --ci github --plugin-repository https://git.example.com/gate --plugin-version v1.2.3
				git add .; git commit -qm gate`)

			author := *j
			author.dir = t.TempDir()
			author.must("git clone -q -c user.name=test -c user.email=test@example.com '" + j.dir + "' .; git checkout -qb topic")
			author.edit("failureDomain: c", "failureDomain: b")
			author.must("git commit -qam move")

			// Meanwhile, colleagues roll one pool and add another.
			j.must(`sed 's/shop/blog/g; s/failureDomain: c/failureDomain: d/' clusters/shop.yaml >clusters/blog.yaml
				sed s/shop/wiki/g clusters/shop.yaml >clusters/wiki.yaml; git add .; git commit -qm colleagues`)

			out, err := j.checkMergeCommit(&author)
			require.Error(t, err, out)
			command := regexp.MustCompile(`kubectl rollout-pin approve .*--reason `).FindString(posted.Body)
			require.NotEmpty(t, command, posted.Body)

			author.must(c.beforePasting)
			author.must(command + "'new zone'; git add .; git commit -qm approve")
			approvals := author.must("git show")
			assert.Contains(t, approvals, "shop-md-0")
			assert.NotRegexp(t, "blog|wiki", approvals)

			out, err = j.checkMergeCommit(&author)
			require.NoError(t, err, out)
		})
	}
}

func TestIntegrationCodeScanningGetsNoAcceptedFinding(t *testing.T) {
	realtest.Program(t, "jq")
	j := newJob(t, release(t))
	j.installKubectl()
	j.must(`echo 'ignore: [{rule: admission/unknown-field, reason: a newer release has it}]' >.rollout-pin.yaml
		git add .; git commit -qm settings; git update-ref refs/remotes/origin/main HEAD`)
	j.edit("replicas: 4", "replicas: 4\n  future: true")
	const rules = "jq -r '.runs[].results[].ruleId'"
	require.Contains(t, j.must("kubectl rollout-pin check --base-ref HEAD -o sarif | "+rules), "admission/unknown-field")

	out, err := j.github("")
	require.Error(t, err, out)
	assert.Equal(t, "rollout/not-known\n", j.must(rules+" rollout-pin.sarif"))
}
