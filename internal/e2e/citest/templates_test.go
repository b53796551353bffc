package citest

import (
	"cmp"
	"encoding/json"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

type (
	values = map[string]string
	step   struct {
		Name, Run string
		Env, With values
	}
	action struct {
		Inputs map[string]struct{ Default string }
		Runs   struct{ Steps []step }
	}
	workflow struct {
		Jobs map[string]struct {
			Env   values
			Steps []step
		}
	}
	gitlabJob struct {
		Variables values
		Script    []string
	}
)

var expression = regexp.MustCompile(`\$\{\{ \S+ \}\}`)

func (j *job) expand(text, prefix string, known values) string {
	return expression.ReplaceAllStringFunc(text, func(match string) string {
		name := strings.TrimPrefix(strings.Fields(match)[1], prefix)
		require.Contains(j.t, known, name)
		return known[name]
	})
}

// step runs one step of the action, with the inputs that the shipped workflow gives it.
func (j *job) step(name, sha256 string) (string, error) {
	a, caller := load[action](j.t, "gitops/ci/action.yml"), load[workflow](j.t, "gitops/ci/rollouts.yml").Jobs["rollouts"]
	with := caller.Steps[len(caller.Steps)-1].With
	require.Subset(j.t, slices.Collect(maps.Keys(a.Inputs)), slices.Collect(maps.Keys(with)))
	inputs := values{"release-url": j.releaseURL, "sha256": sha256, "github.token": "made-up", "github.event.pull_request.number": "7"}
	inputs["github.event.merge_group.base_sha"] = j.queueBase
	for key, input := range a.Inputs {
		inputs[key] = cmp.Or(inputs[key], j.expand(with[key], "env.", caller.Env), input.Default)
	}
	s := a.Runs.Steps[slices.IndexFunc(a.Runs.Steps, func(s step) bool { return s.Name == name })]
	require.NotContains(j.t, s.Run, "${{", "an expression in a script lets its value run as code")
	var env []string
	for key, value := range s.Env {
		env = append(env, key+"="+j.expand(value, "inputs.", inputs))
	}
	return j.run(`[ ! -f "$GITHUB_PATH" ] || PATH=$(tail -1 "$GITHUB_PATH"):$PATH`+"\n"+s.Run, env...)
}

func (j *job) github(sha256 string) (string, error) {
	if out, err := j.step("Install", sha256); err != nil {
		return out, err
	}
	return j.step("Check", sha256)
}

func (j *job) gitlab(sha256 string) (string, error) {
	return j.gitlabWith(values{"RELEASE_URL": j.releaseURL, "SHA256": sha256, "ARGS": "--no-rollout --max-machines 50 --fetch"})
}

// gitlabWith runs the template with the variables of the extending job, the project and GitLab.
func (j *job) gitlabWith(variables values) (string, error) {
	realtest.Program(j.t, "sha256sum")
	template := load[map[string]gitlabJob](j.t, "gitops/ci/gitlab.yml")[".rollout-pin"]
	maps.Copy(template.Variables, values{"CI_PROJECT_DIR": j.dir, "CI_MERGE_REQUEST_TARGET_BRANCH_NAME": "main"})
	maps.Copy(template.Variables, variables)
	var env []string
	for key, value := range template.Variables {
		env = append(env, key+"="+os.Expand(value, func(name string) string { return template.Variables[name] }))
	}
	return j.run(strings.Join(template.Script, "\n"), env...)
}

var pipelines = map[string]struct {
	run              func(*job, string) (string, error)
	report, markdown string
}{
	"github": {(*job).github, "rollout-pin.sarif", `"$GITHUB_STEP_SUMMARY"`},
	"gitlab": {(*job).gitlab, "rollout-pin.xml", "rollout-pin.md"},
}

func TestGate(t *testing.T) {
	for name, p := range pipelines {
		t.Run(name, func(t *testing.T) {
			j := newJob(t, release(t))
			for _, commit := range []struct{ from, to, failsWith string }{
				{"replicas: 4", "replicas: 5", ""},
				{"failureDomain: a", "failureDomain: b", "rollout/not-allowed"},
				{"metadata:", "metadata:\n  annotations: {rollout-pin.dev/allow-rollout: new zone}", ""},
				{"replicas: 5", "replicas: 51", "rollout/too-many"},
			} {
				j.edit(commit.from, commit.to)
				out, err := p.run(j, "")
				require.Equal(t, commit.failsWith == "", err == nil, "%s\n%s", commit.to, out)
				assert.Contains(t, out, commit.failsWith)
			}
			assert.FileExists(t, filepath.Join(j.dir, p.report))
			assert.Contains(t, j.must("cat "+p.markdown), "shop-md-0")
		})
	}
}

func TestInstallVerifiesTheArchive(t *testing.T) {
	archive, sums := release(t)[archiveName], release(t)["checksums.txt"]
	for name, p := range pipelines {
		for fault, c := range map[string]struct {
			files        fstest.MapFS
			sha256, says string
		}{
			"altered":   {fstest.MapFS{archiveName: {Data: append(slices.Clone(archive.Data), 0)}, "checksums.txt": sums}, "", "checksum"},
			"unlisted":  {fstest.MapFS{archiveName: archive, "checksums.txt": {}}, "", "checksum"},
			"other pin": {release(t), strings.Repeat("0", 64), "checksum"},
			"missing":   {fstest.MapFS{}, "", "404"},
		} {
			t.Run(name+"/"+fault, func(t *testing.T) {
				j := newJob(t, c.files)
				out, err := p.run(j, c.sha256)
				require.Error(t, err)
				assert.Contains(t, out, c.says)
				assert.Empty(t, j.must(`find "$TMPDIR" -name kubectl-rollout_pin`))
			})
		}
		out, err := p.run(newJob(t, fstest.MapFS{archiveName: archive}), string(sums.Data[:64]))
		require.NoError(t, err, out)
	}
}

type comment struct {
	ID   int    `json:"id"`
	Body string `json:"body"`
	User values `json:"user"`
}

func TestCommentIsUpdatedInPlace(t *testing.T) {
	realtest.Program(t, "jq")
	comments := make([]comment, 100) // ours lands on the second page
	api := http.NewServeMux()
	api.HandleFunc("GET /repos/org/fleet/issues/7/comments", func(w http.ResponseWriter, r *http.Request) {
		page, _ := strconv.Atoi(r.FormValue("page"))
		assert.NoError(t, json.NewEncoder(w).Encode(comments[(page-1)*100:min(page*100, len(comments))]))
	})
	write := func(_ http.ResponseWriter, r *http.Request) {
		assert.Equal(t, "Bearer made-up", r.Header.Get("Authorization"))
		if r.Method == http.MethodPost {
			comments = append(comments, comment{ID: 4000000001, User: values{"login": "github-actions[bot]"}})
		}
		assert.NoError(t, json.NewDecoder(r.Body).Decode(&comments[100]))
		comments[0].Body = comments[100].Body // a person copies it
	}
	api.HandleFunc("POST /repos/org/fleet/issues/7/comments", write)
	api.HandleFunc("PATCH /repos/org/fleet/issues/comments/4000000001", write)

	j := newJob(t, release(t))
	j.env = append(j.env, "GITHUB_API_URL="+serve(t, api))
	for _, c := range [][3]string{{"failureDomain: a", "failureDomain: b", "shop-md-0"}, {"replicas: 4", "replicas: [", "could not check"}} {
		j.edit(c[0], c[1])
		out, err := j.github("")
		require.Error(t, err, out)
		out, err = j.step("Comment", "")
		require.NoError(t, err)
		require.Empty(t, out)
		require.Len(t, comments, 101)
		assert.Contains(t, comments[100].Body, c[2])
	}

	j.env = append(j.env, "GITHUB_REPOSITORY=org/no-access")
	out, err := j.step("Comment", "")
	require.NoError(t, err, "the comment does not decide the job")
	assert.Contains(t, out, "::warning::")
}
