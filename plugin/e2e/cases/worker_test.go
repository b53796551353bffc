package cases

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// A process has one working directory and one environment, and commands read
// both. So the test starts itself once for each case that runs at a time, and
// every such worker runs one command after the other in its own process.

// workerEnv tells a process that it is a worker.
const workerEnv = "ROLLOUT_PIN_CASES_WORKER"

// withoutShortcuts before the arguments of a request switches all shortcuts off.
const withoutShortcuts = "without-shortcuts"

// request is one command line in one directory.
type request struct {
	Dir   string
	Args  []string
	Stdin []byte
}

// answer is what a command left behind.
type answer struct {
	Code           int
	Stdout, Stderr []byte
}

// serve runs commands until in ends.
func serve(in io.Reader, out io.Writer) error {
	requests, answers := json.NewDecoder(in), json.NewEncoder(out)
	for {
		var r request
		if err := requests.Decode(&r); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		// The cache is beside the folder, or a second run would find new files in it.
		if err := errors.Join(os.Chdir(r.Dir), os.Setenv("PWD", r.Dir), os.Setenv("HOME", r.Dir), os.Setenv("ROLLOUT_PIN_CACHE", r.Dir+"-cache")); err != nil {
			return err
		}
		var stdout, stderr bytes.Buffer
		var code int
		run := func() {
			code = plugin.Main(context.Background(), append([]string{"kubectl-rollout_pin"}, r.Args...), bytes.NewReader(r.Stdin), &stdout, &stderr)
		}
		if len(r.Args) > 0 && r.Args[0] == withoutShortcuts {
			r.Args = r.Args[1:]
			shortcut.Without(run)
		} else {
			run()
		}
		// Windows cannot remove a folder while it is the working directory of a process.
		if err := os.Chdir(os.TempDir()); err != nil {
			return err
		}
		if err := answers.Encode(answer{code, stdout.Bytes(), stderr.Bytes()}); err != nil {
			return err
		}
	}
}

// worker is a process that runs commands.
type worker struct {
	cmd      *exec.Cmd
	stdin    io.Closer
	requests *json.Encoder
	answers  *json.Decoder
	stderr   bytes.Buffer
}

func startWorker() (*worker, error) {
	w := &worker{cmd: exec.Command(os.Args[0])}
	w.cmd.Env = append(os.Environ(), workerEnv+"=1", "KUBECONFIG="+os.DevNull, "NO_COLOR=1")
	w.cmd.Stderr = &w.stderr
	in, err := w.cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := w.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	w.stdin = in
	w.requests, w.answers = json.NewEncoder(in), json.NewDecoder(out)
	return w, w.cmd.Start()
}

// run fails when the command ends the process or takes longer than a minute.
// The worker is of no use after that.
func (w *worker) run(r request) (answer, error) {
	var a answer
	timer := time.AfterFunc(time.Minute, func() { _ = w.cmd.Process.Kill() })
	defer timer.Stop()
	if err := errors.Join(w.requests.Encode(r), w.answers.Decode(&a)); err != nil {
		return a, fmt.Errorf("no answer: %w; %w\n%s", err, w.cmd.Wait(), w.stderr.Bytes())
	}
	return a, nil
}

// workers are those that wait for work.
type workers chan *worker

// run takes a worker that waits, or starts one.
func (ws workers) run(r request) (answer, error) {
	var w *worker
	select {
	case w = <-ws:
	default:
		var err error
		if w, err = startWorker(); err != nil {
			return answer{}, err
		}
	}
	a, err := w.run(r)
	if err != nil {
		return a, err
	}
	select {
	case ws <- w:
	default: // The pool is full if -parallel exceeds the number of cores.
		w.stop()
	}
	return a, nil
}

func (w *worker) stop() {
	_ = w.stdin.Close()
	_ = w.cmd.Wait() // Each of its answers has been judged.
}

// stop ends the workers and waits for them, so that their CPU time counts as the test's.
func (ws workers) stop() {
	close(ws)
	for w := range ws {
		w.stop()
	}
}
