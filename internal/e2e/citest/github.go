package citest

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

type (
	values = map[string]string
	step   struct {
		ID, Name, If, Run, Uses string
		Env                     values
		With                    map[string]any
	}
	action struct {
		Inputs map[string]struct{ Default string }
		Runs   struct{ Steps []step }
	}
	workflow struct {
		Jobs map[string]struct {
			Name, If         string
			Env, Permissions values
			Steps            []step
		}
		Permissions values
	}
)

// Runner is a CI machine with a checkout.
type Runner struct {
	// Dir is the checkout. Env is all of the environment that the CI system does not set.
	Dir string
	Env []string
	// Context has the values of GitHub's expressions, such as github.event_name.
	Context map[string]string
	// Inputs replace those that the workflow gives the action.
	Inputs map[string]string
	// PublishedAction is the folder that stands for the action in another repository.
	PublishedAction string
	// Cache keeps what actions/cache saves.
	Cache string
}

func (r Runner) bash(script string, env []string) (string, error) {
	cmd := exec.Command("bash", "-eo", "pipefail", "-c", script)
	cmd.Dir, cmd.Env = r.Dir, slices.Concat(r.Env, env)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// GitHub runs the job rollouts of a workflow, and returns its log, which is empty if the job is
// skipped. Of the other actions it imitates actions/cache; the checkout and Go are there already.
func (r Runner) GitHub(t *testing.T, workflowFile string) (string, error) {
	t.Helper()
	job := readYAML[workflow](t, workflowFile).Jobs["rollouts"]
	call := job.Steps[len(job.Steps)-1]
	run := &githubRun{Runner: r, t: t, temp: t.TempDir(), actionDir: filepath.Join(r.Dir, call.Uses)}
	run.context = values{"runner.temp": run.temp, "github.event_name": "pull_request", "github.repository": "org/fleet"}
	maps.Copy(run.context, r.Context)
	if job.If != "" && !truthy(run.evaluate(job.If)) {
		return "", nil
	}
	run.log.WriteString("Job " + cmp.Or(run.expand(job.Name), "rollouts") + "\n")
	for name, value := range job.Env {
		run.context["env."+name] = value
	}
	if path, ref, published := strings.Cut(call.Uses, "@"); published {
		run.actionDir = r.PublishedAction
		run.context["github.action_repository"], run.context["github.action_ref"] = strings.TrimSuffix(path, "/gitops/ci"), ref
	}
	a := readYAML[action](t, filepath.Join(run.actionDir, "action.yml"))
	require.Subset(t, slices.Collect(maps.Keys(a.Inputs)), slices.Collect(maps.Keys(call.With)))
	for name, input := range a.Inputs {
		run.context["inputs."+name] = cmp.Or(r.Inputs[name], run.with(call, name), input.Default)
	}
	for _, s := range job.Steps {
		if s.Run != "" { // such as a login before the action
			run.step(s)
		}
	}
	for _, s := range a.Runs.Steps {
		run.step(s)
	}
	return run.log.String(), run.err
}

type githubRun struct {
	Runner
	t               *testing.T
	temp, actionDir string
	context         values
	log             strings.Builder
	err             error
}

func (g *githubRun) step(s step) {
	condition := strings.TrimSuffix(strings.TrimPrefix(s.If, "${{"), "}}")
	if g.err != nil && !strings.Contains(condition, "cancelled()") {
		return
	}
	if condition != "" && !truthy(g.evaluate(condition)) {
		return
	}
	switch uses, _, _ := strings.Cut(s.Uses, "@"); uses {
	case "":
		g.script(s)
	case "actions/cache/restore":
		g.restore(s)
	case "actions/cache/save":
		g.save(s)
	default:
		require.Equal(g.t, "actions/setup-go", uses)
	}
	g.context["steps."+s.ID+".outcome"] = "success"
}

func (g *githubRun) save(s step) {
	if _, err := os.Stat(g.with(s, "path")); g.Cache != "" && err == nil {
		require.NoError(g.t, os.CopyFS(filepath.Join(g.Cache, g.with(s, "key")), os.DirFS(g.with(s, "path"))))
	}
}

// restore takes the cache with the step's key, or else one that begins with its restore key.
func (g *githubRun) restore(s step) {
	if g.Cache == "" {
		return
	}
	found, err := filepath.Glob(filepath.Join(g.Cache, g.with(s, "key")))
	require.NoError(g.t, err)
	g.context["steps."+s.ID+".outputs.cache-hit"] = fmt.Sprint(len(found) > 0)
	if prefix := g.with(s, "restore-keys"); len(found) == 0 && prefix != "" {
		found, err = filepath.Glob(filepath.Join(g.Cache, prefix+"*"))
		require.NoError(g.t, err)
	}
	if len(found) > 0 {
		require.NoError(g.t, os.CopyFS(g.with(s, "path"), os.DirFS(found[0])))
	}
}

func (g *githubRun) script(s step) {
	require.NotContains(g.t, s.Run, "${{", "an expression in a script lets its value run as code")
	outputs := filepath.Join(g.t.TempDir(), "outputs")
	require.NoError(g.t, os.WriteFile(outputs, nil, 0o600))
	env := []string{
		"RUNNER_TEMP=" + g.temp, "RUNNER_OS=Linux", "RUNNER_ARCH=X64", "GITHUB_ACTION_PATH=" + g.actionDir,
		"GITHUB_PATH=" + g.temp + "/path", "GITHUB_OUTPUT=" + outputs,
	}
	for name, value := range s.Env {
		env = append(env, name+"="+g.expand(value))
	}
	out, err := g.bash(`[ ! -f "$GITHUB_PATH" ] || PATH=$(tail -1 "$GITHUB_PATH"):$PATH`+"\n"+s.Run, env)
	g.log.WriteString(out)
	g.err = cmp.Or(g.err, err)
	written, err := os.ReadFile(outputs)
	require.NoError(g.t, err)
	for line := range strings.Lines(string(written)) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), "=")
		g.context["steps."+s.ID+".outputs."+name] = value
	}
}

func (g *githubRun) with(s step, name string) string {
	if s.With[name] == nil {
		return ""
	}
	return g.expand(fmt.Sprint(s.With[name]))
}

var expression = regexp.MustCompile(`\$\{\{(.*?)\}\}`)

func (g *githubRun) expand(text string) string {
	return expression.ReplaceAllStringFunc(text, func(match string) string { return g.evaluate(expression.FindStringSubmatch(match)[1]) })
}

// evaluate knows names, strings, comparisons, && and ||. The last two yield an operand.
func (g *githubRun) evaluate(text string) string {
	if left, right, ok := strings.Cut(text, "||"); ok {
		if value := g.evaluate(left); truthy(value) {
			return value
		}
		return g.evaluate(right)
	}
	if left, right, ok := strings.Cut(text, "&&"); ok {
		if value := g.evaluate(left); !truthy(value) {
			return value
		}
		return g.evaluate(right)
	}
	switch words := strings.Fields(text); {
	case len(words) == 3 && words[1] == "==":
		return fmt.Sprint(g.evaluate(words[0]) == g.evaluate(words[2]))
	case len(words) == 3 && words[1] == "!=":
		return fmt.Sprint(g.evaluate(words[0]) != g.evaluate(words[2]))
	case len(words) != 1:
		require.FailNow(g.t, "unknown expression", text)
		return ""
	case words[0] == "!cancelled()":
		return "true"
	case strings.HasPrefix(words[0], "'"):
		return strings.Trim(words[0], "'")
	default:
		return g.context[words[0]]
	}
}

func truthy(value string) bool { return value != "" && value != "false" }

func readYAML[T any](t *testing.T, file string) (out T) {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, yaml.Unmarshal(text, &out))
	return out
}
