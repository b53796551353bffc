package drains

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

// startPlane starts an API server, the scheduler, and the controllers of workloads and budgets.
func startPlane(t *testing.T) client.Client {
	t.Helper()
	dir := realtest.Kube(t)
	log.SetLogger(logr.Discard())

	env := &envtest.Environment{BinaryAssetsDirectory: dir, ControlPlaneStartTimeout: 5 * time.Minute, ControlPlaneStopTimeout: 5 * time.Minute}
	// No controller would remove the taint of a new Node.
	env.ControlPlane.GetAPIServer().Configure().Append("disable-admission-plugins", "TaintNodesByCondition")
	config, err := env.Start()
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, env.Stop()) })

	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, env.KubeConfig, 0o600))
	startComponent(t, filepath.Join(dir, "kube-controller-manager"), kubeconfig, "--controllers=deployment,replicaset,statefulset,daemonset,job,disruption")
	startComponent(t, filepath.Join(dir, "kube-scheduler"), kubeconfig, "--pod-max-in-unschedulable-pods-duration=1s")

	config.QPS = -1
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return withoutRetries{next} })
	api, err := client.New(config, client.Options{})
	require.NoError(t, err)
	return api
}

// startComponent runs a client of the API server, which serves nothing itself.
func startComponent(t *testing.T, program, kubeconfig string, flags ...string) {
	t.Helper()
	flags = append(flags, "--kubeconfig="+kubeconfig, "--leader-elect=false", "--bind-address=127.0.0.1", "--secure-port=0", "--kube-api-qps=500", "--kube-api-burst=500")
	component := exec.CommandContext(t.Context(), program, flags...)
	require.NoError(t, component.Start())
	t.Cleanup(func() { _ = component.Wait() }) // the context has killed it
}

// withoutRetries keeps the client from sleeping after a refused eviction. The drain tries again itself.
type withoutRetries struct{ next http.RoundTripper }

func (w withoutRetries) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := w.next.RoundTrip(request)
	if err == nil && filepath.Base(request.URL.Path) == "eviction" {
		response.Header.Del("Retry-After")
	}
	return response, err
}
