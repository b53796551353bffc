package cli

import (
	"context"
	"encoding/gob"
	"errors"
	"io"
	"log"
	"os"
	"os/exec"
	"regexp"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// Starting the program costs more than most commands do. So in `make test`, the `exits` lines of a script
// share one worker process. When sweeps run whole, as in CI, each line starts the program.

const workerName = "rollout-pin-worker"

// setsUpProcess matches the script commands whose effect testscript passes only to its own processes.
var setsUpProcess = regexp.MustCompile(`(?m)^(\[.*\] )?(env|stdin|ttyin) `)

type request struct {
	Dir  string
	Argv []string
}

// serve is the worker's main function. It runs commands until its input ends.
func serve() {
	requests, results := gob.NewDecoder(os.Stdin), gob.NewEncoder(os.Stdout)
	for {
		var r request
		err := requests.Decode(&r)
		if errors.Is(err, io.EOF) {
			return
		}
		if err := errors.Join(err, os.Chdir(r.Dir), os.Setenv("PWD", r.Dir)); err != nil {
			log.Fatal(err)
		}

		var stdout, stderr strings.Builder
		code := plugin.Main(context.Background(), r.Argv, strings.NewReader(""), &stdout, &stderr)
		if err := results.Encode(program.Result{Code: code, Stdout: stdout.String(), Stderr: stderr.String()}); err != nil {
			log.Fatal(err)
		}
	}
}

// worker belongs to one script, and has that script's initial environment.
type worker struct {
	env      []string
	requests *gob.Encoder
	results  *gob.Decoder
}

// canUseWorker reports whether all commands of the script have the same environment and no input.
func canUseWorker(ts *testscript.TestScript) bool {
	if sweep.IsWhole() {
		return false
	}
	script, err := os.ReadFile(scriptDir + "/" + ts.Name() + ".txtar")
	ts.Check(err)
	return !setsUpProcess.Match(script)
}

func (w *worker) start(ts *testscript.TestScript) {
	cmd := exec.Command(workerName)
	cmd.Env, cmd.Stderr = w.env, os.Stderr
	in, err := cmd.StdinPipe()
	ts.Check(err)
	out, err := cmd.StdoutPipe()
	ts.Check(err)
	ts.Check(cmd.Start())
	ts.Defer(func() {
		_ = in.Close()
		_ = cmd.Wait() // A crash has already failed its command.
	})
	w.requests, w.results = gob.NewEncoder(in), gob.NewDecoder(out)
}

// run passes the output of a command to the script, and returns the exit code.
func (w *worker) run(ts *testscript.TestScript, argv []string) int {
	if w.requests == nil {
		w.start(ts)
	}
	var result program.Result
	ts.Check(w.requests.Encode(request{Dir: ts.MkAbs("."), Argv: argv}))
	ts.Check(w.results.Decode(&result))

	_, outErr := io.WriteString(ts.Stdout(), result.Stdout)
	_, errErr := io.WriteString(ts.Stderr(), result.Stderr)
	ts.Check(errors.Join(outErr, errErr))
	return result.Code
}
