package cases

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const root = "../../../testdata/cases"

var pool = make(workers, runtime.GOMAXPROCS(0))

func TestMain(m *testing.M) {
	program.MainIfNamed()
	if os.Getenv(workerEnv) == "" {
		code := m.Run()
		pool.stop()
		os.Exit(code)
	}
	if err := serve(os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// TestCases runs each folder of testdata/cases that has a case.json. One folder
// or one case: go test ./plugin/e2e/cases -run TestCases/lint/v41.
func TestCases(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(root, "*", "*", "case.json"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	pending := readCaseList(t, "pending.txt")

	selected := 0
	t.Cleanup(func() {
		if selected == len(files) {
			assert.Greater(t, invalidatedApprovals.Load(), int64(30), "hardly any approval was tried")
			assert.Greater(t, followedFlags.Load(), int64(5), "hardly any advice to pass a flag was followed")
		}
	})

	for _, file := range files {
		dir := filepath.Dir(file)
		name, err := filepath.Rel(root, dir)
		require.NoError(t, err)
		name = filepath.ToSlash(name)
		reason, isPending := pending[name]
		delete(pending, name)
		t.Run(name, func(t *testing.T) {
			selected++
			t.Parallel()
			c, err := load(dir)
			require.NoError(t, err)
			err = runCase(t, dir, c)
			switch {
			case isPending && err == nil:
				t.Errorf("%s passes: remove it from the list in pending.txt", name)
			case isPending:
				t.Skipf("pending (%s): %v", reason, err)
			case err != nil:
				t.Errorf("%s\n%v", c.Title, err)
			}
		})
	}
	assert.Empty(t, pending, "pending.txt names cases that do not exist")
}

func anyCase(casetest.Case) bool { return true }

// shuffledCases returns the wanted cases in the order in which the test draws them.
func shuffledCases(t *testing.T, least int, wanted func(casetest.Case) bool) []casetest.Case {
	return sweep.Shuffled(fmt.Sprint(*seed, t.Name()), casetest.Select(t, least, wanted), casetest.Case.String)
}

// Tests find a case by its name alone.
func TestCaseNamesAreUnique(t *testing.T) {
	for _, c := range casetest.Select(t, 1, anyCase) {
		assert.Equal(t, c.Dir, casetest.Dir(t, c.Name))
	}
}

func runCase(t *testing.T, dir string, c testCase) error {
	require.NotEmpty(t, c.Runs)
	for i, r := range c.Runs {
		command := prepareRun(t, dir, c, r)
		a, err := r.execute(t, command)
		if err == nil {
			err = r.judgeOn(runtime.GOOS, a)
		}
		if unfilled := unfilledText.Find(slices.Concat(a.Stdout, a.Stderr)); err == nil && unfilled != nil {
			err = fmt.Errorf("the output keeps %q, which is a placeholder or an error of fmt", unfilled)
		}
		if err == nil && r.fitsWorker() {
			err = followsAdvisedFlags(dir, command, a)
		}
		if err == nil && r.fitsWorker() && c.Git && sweep.Includes(t) {
			err = agreesWithChangedOnly(command, a)
		}
		if err == nil && r.fitsWorker() && !c.Git {
			err = invalidatesApprovals(t.Context(), command, a)
		}
		if err != nil {
			return fmt.Errorf("run %d, %s: %w", i+1, strings.Join(r.Args, " "), err)
		}
	}
	return nil
}

// prepareRun makes a fresh copy of a case, and returns the command to run in it.
func prepareRun(t *testing.T, dir string, c testCase, r run) request {
	fresh := t.TempDir()
	if c.Git {
		makeRepository(t, dir, fresh, c.Symlinks)
	} else {
		require.NoError(t, os.CopyFS(fresh, os.DirFS(dir)))
	}
	var stdin []byte
	if r.Stdin != "" {
		var err error
		stdin, err = os.ReadFile(filepath.Join(dir, r.Stdin))
		require.NoError(t, err)
	}
	for _, args := range r.First {
		_, err := run{Env: r.Env}.execute(t, request{Dir: fresh, Args: args})
		require.NoError(t, err)
	}
	return request{fresh, r.Args, stdin}
}

// agreesWithChangedOnly repeats a comparison of revisions with the shortcut, or without it if it has it.
func agreesWithChangedOnly(first request, want answer) error {
	if first.Args[0] != "check" || !slices.Contains(first.Args, "--base-ref") {
		return nil
	}
	flag := "--changed-only"
	if slices.Contains(first.Args, flag) {
		flag += "=false"
	}
	got, err := pool.run(request{first.Dir, append(slices.Clone(first.Args), flag), first.Stdin})
	if err == nil && got.Code != want.Code {
		return fmt.Errorf("exit code %d with %s, and %d without: %.600s", got.Code, flag, want.Code, got.Stdout)
	}
	return err
}

// readCaseList reads a list beside the cases. Each line has a name and then a reason, and "#" starts a comment.
func readCaseList(t *testing.T, file string) map[string]string {
	text, err := os.ReadFile(filepath.Join(root, file))
	require.NoError(t, err)
	reasons := map[string]string{}
	for line := range strings.Lines(string(text)) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		name, reason, _ := strings.Cut(line, " ")
		require.NotEmpty(t, strings.TrimSpace(reason), "%s: %s lacks a reason", file, name)
		reasons[name] = strings.TrimSpace(reason)
	}
	return reasons
}

// Any rule or mistake could cause a failing exit code.
func TestFailingRunsNameTheirCause(t *testing.T) {
	for _, found := range casetest.Select(t, 1, anyCase) {
		c, err := load(found.Dir)
		require.NoError(t, err)

		for i, r := range c.Runs {
			mayPass := r.Exit == nil || strings.Contains(fmt.Sprint(r.Exit), "0")
			readsJSON := r.Expect != nil || r.Findings != nil
			readsText := len(r.StdoutHas)+len(r.StderrHas)+len(r.FirstLinesMatch)+len(r.StdoutMatches) > 0
			assert.True(t, mayPass || readsJSON || readsText, "run %d of %s: name the rule or the message", i+1, found.Name)
		}
	}
}
