package apiserver

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// server is an API server with the upstream CRDs and no controllers.
type server struct {
	env    *envtest.Environment
	client client.Client
	crds   []*definition
	// admin is the path of a kubeconfig.
	admin string
}

func TestAPIServer(t *testing.T) {
	s := &server{env: &envtest.Environment{BinaryAssetsDirectory: realtest.Kube(t), UseExistingCluster: new(false)}, crds: upstreamCRDs(t)}
	t.Setenv("KUBECACHEDIR", t.TempDir())
	for _, d := range s.crds {
		s.env.CRDs = append(s.env.CRDs, d.DeepCopy())
	}
	s.env.ControlPlaneStartTimeout, s.env.ControlPlaneStopTimeout, s.env.CRDInstallOptions.MaxTime = patience, patience, patience
	config, err := s.env.Start()
	t.Cleanup(func() { assert.NoError(t, s.env.Stop()) })
	require.NoError(t, err)
	s.client, err = client.New(config, client.Options{})
	require.NoError(t, err)
	s.admin = s.user(t, "admin", "system:masters")

	require.True(t, t.Run("stored form", s.testStoredForm), "the other tests need its objects")
	t.Run("ownership", s.testOwnership)
	t.Run("random edits", s.testRandomEdits)
	t.Run("dry run", s.testDryRun)
}

const patience = 3 * time.Minute

func (s *server) user(t *testing.T, name string, groups ...string) string {
	t.Helper()
	user, err := s.env.AddUser(envtest.User{Name: name, Groups: groups}, nil)
	require.NoError(t, err)
	text, err := user.KubeConfig()
	require.NoError(t, err)
	return write(t, string(text))
}

func write(t *testing.T, text string) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "file.yaml")
	require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
	return name
}

func kubectlAs(t *testing.T, kubeconfig string, args ...string) (string, error) {
	out, err := exec.Command(realtest.Kubectl(t), append(args, "--kubeconfig", kubeconfig)...).CombinedOutput()
	return string(out), err
}

func (s *server) kubectl(t *testing.T, args ...string) string {
	t.Helper()
	out, err := kubectlAs(t, s.admin, args...)
	require.NoError(t, err, out)
	return out
}

// report is what a run of check gives.
type report struct {
	exit                int
	text                string
	NodePools, Rollouts []struct{ Name, Rolls string }
}

func check(t *testing.T, args ...string) report {
	t.Helper()
	var out, errOut bytes.Buffer
	r := report{exit: plugin.Main(t.Context(), append([]string{"rollout-pin", "check", "-o", "json"}, args...), strings.NewReader(""), &out, &errOut)}
	if r.text = out.String() + errOut.String(); r.exit != 2 {
		require.NoError(t, json.Unmarshal(out.Bytes(), &r), r.text)
	}
	return r
}
