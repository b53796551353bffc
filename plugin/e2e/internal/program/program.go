// Package program runs the whole product for the tests in plugin/e2e.
package program

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report"
)

// Name is that of the binary.
const Name = "kubectl-rollout_pin"

// The released exit codes. They are repeated here, so that a change of one fails the tests.
const (
	ExitOK         = 0
	ExitFindings   = 1
	ExitFailed     = 2
	ExitIncomplete = 3
)

// Result is what a run of the program gave.
type Result struct {
	Code   int
	Stdout string
	Stderr string
}

func run(ctx context.Context, stdin string, args []string) Result {
	var stdout, stderr strings.Builder
	argv := append([]string{Name}, args...)
	code := plugin.Main(ctx, argv, strings.NewReader(stdin), &stdout, &stderr)

	return Result{Code: code, Stdout: stdout.String(), Stderr: stderr.String()}
}

// Run runs the program in this process.
func Run(t *testing.T, args ...string) Result {
	t.Helper()
	return run(t.Context(), "", args)
}

// RunWithInput is Run with a text on standard input.
func RunWithInput(t *testing.T, stdin string, args ...string) Result {
	t.Helper()
	return run(t.Context(), stdin, args)
}

// RunPiped runs a command line, split at spaces, with a text on standard input.
func RunPiped(t *testing.T, stdin, line string) Result {
	t.Helper()
	return run(t.Context(), stdin, strings.Split(line, " "))
}

// RunLive runs the program against the cluster of a kubeconfig, with a cache of its own.
func RunLive(t *testing.T, kubeconfig string, args ...string) Result {
	t.Helper()
	return RunLiveContext(t.Context(), t, kubeconfig, args...)
}

// RunLiveContext is RunLive for a command that runs until its context ends.
func RunLiveContext(ctx context.Context, t *testing.T, kubeconfig string, args ...string) Result {
	t.Helper()
	cluster := []string{"--kubeconfig", kubeconfig, "--cache-dir", t.TempDir()}
	return run(ctx, "", slices.Concat(args, cluster))
}

// Explain runs `explain` on a text at a fixed time, and returns both of its streams.
func Explain(t *testing.T, input string, args ...string) (code int, output string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "input.yaml")
	require.NoError(t, os.WriteFile(file, []byte(input), 0o600))

	command := []string{"explain", "-f", file, "--now", "2026-09-20T10:30:00Z"}
	got := Run(t, append(command, args...)...)

	return got.Code, got.Stdout + got.Stderr
}

// FormatNames lists what a command takes for -o.
func FormatNames(command string) []string {
	var names []string
	for _, format := range report.FormatsOf(command) {
		names = append(names, format.Name)
	}
	return names
}
