package cases

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/terminal"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// fitsWorker reports whether a run can do with the streams and the environment of a worker.
func (r run) fitsWorker() bool { return r.Terminal == 0 && len(r.Env) == 0 }

// execute runs a command with the run's terminal and environment, for which it needs a process of its own.
func (r run) execute(t *testing.T, command request) (answer, error) {
	if r.fitsWorker() {
		return pool.run(command)
	}
	self, err := os.Executable()
	if err != nil {
		return answer{}, err
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()

	cmd := exec.CommandContext(ctx, self, command.Args...)
	cmd.Args[0] = program.Name
	cmd.Dir, cmd.Env, cmd.Stdin = command.Dir, r.environment(command.Dir), bytes.NewReader(command.Stdin)

	var stdout, stderr bytes.Buffer
	if r.Terminal == 0 {
		cmd.Stdout, cmd.Stderr = &stdout, &stderr
		err = cmd.Run()
	} else {
		term := terminal.Open(t, r.Terminal, 50)
		cmd.Stdout, cmd.Stderr = term.Device, term.Device
		err = cmd.Run()
		stdout.WriteString(terminal.Plain(term.Close()))
		stderr.Write(stdout.Bytes())
	}
	if cmd.ProcessState == nil || !cmd.ProcessState.Exited() {
		return answer{}, fmt.Errorf("no answer: %w\n%s", err, stderr.Bytes())
	}
	return answer{Code: cmd.ProcessState.ExitCode(), Stdout: stdout.Bytes(), Stderr: stderr.Bytes()}, nil
}

// environment may repeat a variable, whose last value then counts.
func (r run) environment(dir string) []string {
	env := append(os.Environ(), "KUBECONFIG="+os.DevNull, "NO_COLOR=1", "HOME="+dir, "ROLLOUT_PIN_CACHE="+dir+"-cache")
	if r.Terminal > 0 {
		env = append(env, "TERM=xterm-256color", "NO_COLOR=", "CI=")
	}
	for name, value := range r.Env {
		env = append(env, name+"="+value)
	}
	return env
}

func TestRunGetsItsEnvironment(t *testing.T) {
	r := run{
		Args:      []string{"explain", "--demo", "-o", "configmap"},
		Env:       map[string]string{"JOB_NAME": "nightly-report", "JOB_UID": "1"},
		StdoutHas: []string{"nightly-report"},
	}
	assert.NoError(t, runCase(t, t.TempDir(), testCase{Runs: []run{r}}))
}

func TestJudgePatterns(t *testing.T) {
	const stdout = "one two\nthree\n"
	assert.NoError(t, run{StdoutMatches: []string{"^three$"}, StdoutLacksMatch: []string{"^two"}, MaxLines: 2}.judgeText(stdout, ""))
	assert.Error(t, run{StdoutMatches: []string{"^two"}}.judgeText(stdout, ""))
	assert.Error(t, run{StdoutLacksMatch: []string{"^three$"}}.judgeText(stdout, ""))
	assert.Error(t, run{Terminal: 5, MaxLines: 2}.judgeText(stdout, ""))
}
