package docs

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/terminal"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/worktree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// columns is the width of the reader's terminal.
const columns = 100

// kubectl stands in for the real one. A page writes job.log by running what the Job would run.
const kubectl = `#!/bin/sh
case $1 in
rollout-pin) shift && exec kubectl-rollout_pin "$@" ;;
logs) exec cat "$HOME/job.log" ;;
*) echo "kubectl $1 needs a real cluster" >&2 && exit 2 ;;
esac
`

// shell is the terminal of a reader who follows one page, from the top of a clone and without
// a cluster. Its state is the working folder and the environment of this process.
type shell struct {
	t *testing.T
	// top is the absolute path of the repository.
	top        string
	home       string
	hasCluster bool
	// exitCode is that of the last command.
	exitCode int
}

// newShell puts these folders of programs first in PATH.
func newShell(t *testing.T, programs ...string) *shell {
	t.Helper()
	s := &shell{t: t, home: t.TempDir()}
	var err error
	s.top, err = filepath.Abs(top)
	require.NoError(t, err)

	worktree.Track(t, "plugin/e2e/docs/testdata")
	clone := filepath.Join(s.home, "kubectl-rollout-pin")
	for _, folder := range []string{"examples", "gitops"} {
		require.NoError(t, os.CopyFS(filepath.Join(clone, folder), os.DirFS(filepath.Join(s.top, folder))))
	}
	writeProgram(t, filepath.Join(clone, "hack", "demo-repository.sh"), fixture.Read(t, filepath.Join(s.top, "hack", "demo-repository.sh")))

	bin := program.InPath(t)
	writeProgram(t, filepath.Join(bin, "kubectl"), kubectl)
	t.Setenv("PATH", strings.Join(append(programs, bin, os.Getenv("PATH")), string(os.PathListSeparator)))
	t.Setenv("HOME", s.home)
	t.Setenv("KUBECONFIG", filepath.Join(s.home, "none"))
	t.Setenv("TERM", "dumb")
	t.Setenv("CI", "")
	t.Setenv("FIXTURES", filepath.Join(s.top, "plugin", "e2e", "docs", "testdata"))
	// With a fixed author and date, a commit has the same id in every run.
	for _, role := range []string{"GIT_AUTHOR_", "GIT_COMMITTER_"} {
		t.Setenv(role+"NAME", "reader")
		t.Setenv(role+"EMAIL", "reader@example.com")
		t.Setenv(role+"DATE", "2026-09-20T09:00:00Z")
	}
	t.Chdir(clone)
	return s
}

func writeProgram(t *testing.T, file, text string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
	require.NoError(t, os.WriteFile(file, []byte(text), 0o700))
}

// connect gives the reader a cluster with the objects of these files of the repository. They may
// use the shell's variables, and ${HOME_URL} for a server of the home folder.
func (s *shell) connect(files []string) {
	homeServer := httptest.NewServer(http.FileServer(http.Dir(s.home)))
	s.t.Cleanup(homeServer.Close)
	s.t.Setenv("HOME_URL", homeServer.URL)

	server := fakekube.New(s.t)
	server.Kinds = []fakekube.Kind{
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "clusters", Kind: "Cluster"},
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machinedeployments", Kind: "MachineDeployment"},
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machinesets", Kind: "MachineSet"},
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machines", Kind: "Machine"},
		{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Resource: "awsmachinetemplates", Kind: "AWSMachineTemplate"},
		{Version: "v1", Resource: "namespaces", Kind: "Namespace"},
		{Version: "v1", Resource: "pods", Kind: "Pod"},
		{Version: "v1", Resource: "services", Kind: "Service"},
		{Group: "apps", Version: "v1", Resource: "deployments", Kind: "Deployment"},
		{Group: "batch", Version: "v1", Resource: "jobs", Kind: "Job"},
		{Group: "discovery.k8s.io", Version: "v1", Resource: "endpointslices", Kind: "EndpointSlice"},
		{Group: "networking.k8s.io", Version: "v1", Resource: "networkpolicies", Kind: "NetworkPolicy"},
		{Group: "kustomize.toolkit.fluxcd.io", Version: "v1", Resource: "kustomizations", Kind: "Kustomization"},
		{Group: "source.toolkit.fluxcd.io", Version: "v1", Resource: "gitrepositories", Kind: "GitRepository"},
	}
	for _, file := range files {
		server.Add(s.t, os.ExpandEnv(fixture.Read(s.t, filepath.Join(s.top, file))))
	}
	s.t.Setenv("KUBECONFIG", server.Kubeconfig(s.t, "default", "management"))
	s.hasCluster = true
}

var (
	// plainCall is a call of the plugin that needs nothing of a shell but quotes.
	plainCall = regexp.MustCompile(`^kubectl rollout-pin ((?:[\w .,:=/@-]|'[^']*'|"[\w .,:=/-]*")+?)(?: +#.*)?$`)
	// overwritten is the part of a line that a progress bar has taken back.
	overwritten   = regexp.MustCompile(`(?m)^.*\r`)
	trailingSpace = regexp.MustCompile(`(?m) +$`)
	timeOfLine    = regexp.MustCompile(`(?m)^[\d-]{10}T[\d:]{8}Z`)
	clockOfLine   = regexp.MustCompile(`(?m)^\d\d:\d\d:\d\d\b`)
)

// run returns what a command leaves on the screen. Plain calls of the plugin, which are most
// commands, run in this process.
func (s *shell) run(command string) string {
	term := terminal.Open(s.t, columns, 50)
	device := term.Device

	if call := plainCall.FindStringSubmatch(command); call != nil {
		args, err := fixture.SplitArgs(program.Name + " " + call[1])
		require.NoError(s.t, err)
		s.exitCode = plugin.Main(s.t.Context(), args, strings.NewReader(""), device, device)
	} else {
		s.exitCode = s.runBash(command, device)
	}

	text := strings.ReplaceAll(term.Close(), "\r\n", "\n")
	text = overwritten.ReplaceAllString(text, "")
	text = trailingSpace.ReplaceAllString(text, "")
	if s.hasCluster { // what is read live is stamped with the present time
		text = timeOfLine.ReplaceAllString(text, "2026-09-20T11:00:00Z")
		text = clockOfLine.ReplaceAllString(text, "11:00:00")
	}
	return strings.ReplaceAll(text, s.home, "~")
}

// runBash keeps the folder and the variables that a command leaves, for the next one.
func (s *shell) runBash(command string, device *os.File) (exitCode int) {
	state := filepath.Join(s.home, ".environment")
	cmd := exec.CommandContext(s.t.Context(), "bash", "-aeuo", "pipefail", "-c", `trap 'env -0 >"$0"' EXIT`+"\n"+command, state)
	cmd.Stdout = device
	cmd.Stderr = device
	// The programs of a pipeline write in no fixed order, so their messages are shown last.
	var messages bytes.Buffer
	if strings.Contains(command, " | ") {
		cmd.Stderr = &messages
	}
	if err := cmd.Run(); cmd.ProcessState == nil {
		require.NoError(s.t, err)
	}
	_, err := messages.WriteTo(device)
	require.NoError(s.t, err)

	for variable := range strings.SplitSeq(strings.TrimSuffix(fixture.Read(s.t, state), "\x00"), "\x00") {
		name, value, _ := strings.Cut(variable, "=")
		switch {
		case name == "PWD":
			s.t.Chdir(value)
		case name != "SHLVL" && value != os.Getenv(name):
			s.t.Setenv(name, value)
		}
	}
	return cmd.ProcessState.ExitCode()
}
