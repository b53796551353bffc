package cli

import (
	"bytes"
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// fileModes are command lines of every command that need no cluster.
var fileModes = []string{
	"explain --demo", "explain -f pool.yaml", "explain -f .", "check -f new.yaml --base base.yaml", "check -f new.yaml --base none",
	"check -f pool.yaml --base pool.yaml", "lint module", "lint -f new.yaml", "render-version diff --base base.yaml --head new.yaml", "render-version check -c pin.yaml",
	"render-version pin -c pin.yaml", "fn", "snapshot -f pool.yaml", "rules list", "rules explain pin/skew", "config print", "version", "completion bash", "__complete explain --output ",
}

const fileModeInput = `-- pool.yaml --
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: clusters}
spec: {clusterName: demo, platform: {type: AWS}, release: {image: quay.io/openshift-release-dev/ocp-release:4.18.5-x86_64}}
-- new.yaml --
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: c1, namespace: default}
spec: {topology: {classRef: {name: a}, version: v1.32.1}}
-- base.yaml --
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: c1, namespace: default}
spec: {topology: {classRef: {name: a}, version: v1.31.4}}
-- module/main.tf --
variable "machinepool_name" {}
terraform {
  backend "s3" {}
}
module "m" {
  source = "registry.example.com/a/b/c"
}
-- pin.yaml --
apiVersion: rollout-pin.dev/v1alpha1
kind: RenderPin
metadata: {name: x}
spec: {versionFrom: {value: 1}, cases: [{name: a, renders: [new.yaml]}]}
-- stdin --
{apiVersion: config.kubernetes.io/v1, kind: ResourceList, items: []}
`

// poisoned fails the test when somebody uses it.
type poisoned struct{ t *testing.T }

func (p poisoned) RoundTrip(r *http.Request) (*http.Response, error) {
	p.t.Errorf("a connection is opened to %s", r.URL.Host)
	return nil, http.ErrServerClosed
}

// TestFilesNeedNoConnection gives every command that works on files a cluster, a
// proxy and a transport that must not be used.
func TestFilesNeedNoConnection(t *testing.T) {
	dir := t.TempDir()
	stdin := fixture.Unpack(t, dir, fileModeInput)
	t.Chdir(dir)
	trap := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		t.Errorf("a connection is opened: %s %s", r.Method, r.URL)
	}))
	t.Cleanup(trap.Close)
	server := &fakekube.Server{Server: trap}
	t.Setenv("KUBECONFIG", server.Kubeconfig(t, "", "east"))
	t.Setenv("HOME", dir)
	for _, name := range []string{"HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY"} {
		t.Setenv(name, trap.URL)
	}
	transport := http.DefaultTransport
	http.DefaultTransport = poisoned{t}
	t.Cleanup(func() { http.DefaultTransport = transport })
	for _, line := range fileModes {
		var out, errOut bytes.Buffer
		code := plugin.Main(context.Background(), append([]string{"kubectl-rollout_pin"}, strings.Fields(line)...), bytes.NewReader(stdin), &out, &errOut)
		assert.Contains(t, []int{program.ExitOK, program.ExitFindings}, code, "%s: %s", line, errOut.String())
	}
}

// TestFullDisk: an answer that cannot be written whole is a failure.
func TestFullDisk(t *testing.T) {
	if _, err := os.Stat("/dev/full"); err != nil {
		t.Skip("this system has no /dev/full")
	}
	full, err := os.OpenFile("/dev/full", os.O_WRONLY, 0)
	require.NoError(t, err)
	defer full.Close()
	var errOut bytes.Buffer
	argv := []string{"kubectl-rollout_pin", "explain", "--demo", "--fail-on", "never"}
	assert.Equal(t, program.ExitFailed, plugin.Main(context.Background(), argv, strings.NewReader(""), full, &errOut))
	assert.Contains(t, errOut.String(), "no space left")
	assert.Equal(t, program.ExitFailed, plugin.Main(context.Background(), append(argv, "--report", "json=/dev/full"), strings.NewReader(""), &bytes.Buffer{}, &errOut))
}

// TestKilledWhileWriting kills the program at any moment: the report is the one
// before or the new one, whole.
func TestKilledWhileWriting(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "report.json")
	binary := filepath.Join(program.InPath(t), "kubectl-rollout_pin")
	run := func(patience time.Duration) {
		cmd := exec.Command(binary, "explain", "--demo", "--fail-on", "never", "--report", "json="+file)
		cmd.Env = append(os.Environ(), "HOME="+dir, "KUBECONFIG="+filepath.Join(dir, "none"))
		require.NoError(t, cmd.Start())
		timer := time.AfterFunc(patience, func() { _ = cmd.Process.Kill() })
		defer timer.Stop()
		_ = cmd.Wait() // killed or not
	}
	run(time.Minute)
	whole := fixture.Read(t, file)
	require.True(t, strings.HasSuffix(whole, "}\n"))
	for i := range 20 {
		run(time.Duration(i) * 10 * time.Millisecond)
		require.Equal(t, whole, fixture.Read(t, file))
	}
}

// TestClosedPipe: a reader that has seen enough ends the program quietly.
func TestClosedPipe(t *testing.T) {
	r, w, err := os.Pipe()
	require.NoError(t, err)
	require.NoError(t, r.Close())
	var errOut bytes.Buffer
	cmd := exec.Command(filepath.Join(program.InPath(t), "kubectl-rollout_pin"), "explain", "--demo", "-o", "json")
	cmd.Stdout, cmd.Stderr = w, &errOut
	require.Error(t, cmd.Run())
	assert.NotContains(t, errOut.String(), "panic")
	assert.NotContains(t, errOut.String(), "goroutine")
}

// TestClockSkew: a clock far before or after what the objects say changes ages,
// not whether there is an answer, and no age is below zero.
func TestClockSkew(t *testing.T) {
	for _, now := range []string{"1970-01-01T00:00:00Z", "2026-09-20T10:29:59Z", "2120-01-01T00:00:00Z"} {
		for _, format := range []string{"wide", "json"} {
			var out, errOut bytes.Buffer
			argv := []string{"kubectl-rollout_pin", "explain", "--demo", "--fail-on", "never", "-o", format, "--now", now}
			require.Equal(t, program.ExitOK, plugin.Main(context.Background(), argv, strings.NewReader(""), &out, &errOut), errOut.String())
			assert.NotRegexp(t, `(^|[\s(])-\d+(\.\d+)?(s|m|h|d)\b`, out.String(), now)
		}
	}
}
