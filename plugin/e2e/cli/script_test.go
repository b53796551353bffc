package cli

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const scriptDir = "testdata/script"

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){program.Name: program.Main, workerName: serve, "edit": editInShell})
}

// TestScripts runs the user stories of testdata/script, each in a directory of
// its own, away from the home, the clusters and the git settings of whoever
// runs the test. Beside the commands of testscript there is
//
//	exits CODE COMMAND [ARG...]
//
// which demands that exit code; `exec` and `! exec` only tell zero from the
// rest. The command `edit` of package edit takes the place of sed.
func TestScripts(t *testing.T) {
	testscript.Run(t, testscript.Params{
		Dir:             scriptDir,
		UpdateScripts:   golden.Updating(),
		Setup:           isolate,
		ContinueOnError: true,
		Cmds:            map[string]func(*testscript.TestScript, bool, []string){"exits": exits, "edit": editInScript},
	})
}

func isolate(env *testscript.Env) error {
	home := filepath.Join(env.WorkDir, ".home")
	env.Setenv("HOME", home)
	env.Setenv("KUBECONFIG", filepath.Join(home, "kubeconfig"))
	env.Setenv("NO_COLOR", "1")
	env.Setenv("GOGC", os.Getenv("GOGC")) // each start of the program would collect garbage several times
	// With another cache or other flags, a script that builds a program would compile the standard library again.
	for _, name := range []string{"GOCACHE", "GOFLAGS", "CGO_ENABLED"} {
		env.Setenv(name, os.Getenv(name))
	}
	env.Setenv("GIT_CONFIG_NOSYSTEM", "1")
	env.Setenv("GIT_CONFIG_GLOBAL", filepath.Join(home, "gitconfig"))
	for _, who := range []string{"AUTHOR", "COMMITTER"} {
		env.Setenv("GIT_"+who+"_NAME", "tester")
		env.Setenv("GIT_"+who+"_EMAIL", "tester@example.com")
	}
	env.Values[workerName] = &worker{env: env.Vars}
	return os.MkdirAll(home, 0o755)
}

func exits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits CODE COMMAND [ARG...]")
	}
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	if got := exitCode(ts, args[1:]); got != want {
		ts.Fatalf("%s exits with %d, want %d", args[1], got, want)
	}
}

func exitCode(ts *testscript.TestScript, argv []string) int {
	if argv[0] == program.Name && canUseWorker(ts) {
		return ts.Value(workerName).(*worker).run(ts, argv)
	}

	err := ts.Exec(argv[0], argv[1:]...)
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		return exit.ExitCode()
	}
	ts.Check(err)
	return 0
}
