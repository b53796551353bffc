// Package helmcontroller compares the verdicts of `check` with what the real helm-controller and
// kustomize-controller do to pools. The tests stand in for source-controller. Pools get Cluster API's owner
// and finalizer but no machines, so a pool counts as rolled when its machine template changes.
package helmcontroller

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/test/gitops/internal/poolcontroller"
)

var (
	core    = schema.GroupVersion{Version: "v1"}
	sources = schema.GroupVersion{Group: "source.toolkit.fluxcd.io", Version: "v1"}

	namespaces      = core.WithResource("namespaces")
	configMaps      = core.WithResource("configmaps")
	gitRepositories = sources.WithResource("gitrepositories")
	ociRepositories = sources.WithResource("ocirepositories")
	helmCharts      = sources.WithResource("helmcharts")
	kustomizations  = schema.GroupVersionResource{Group: "kustomize.toolkit.fluxcd.io", Version: "v1", Resource: "kustomizations"}
	helmReleases    = schema.GroupVersionResource{Group: "helm.toolkit.fluxcd.io", Version: "v2", Resource: "helmreleases"}
	pools           = schema.GroupVersionResource{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machinedeployments"}
)

// cluster is an API server with both controllers, and a file server for their artifacts.
type cluster struct {
	client              dynamic.Interface
	storage, storageURL string
}

func startCluster(t *testing.T) *cluster {
	helmController, flux := builtByMake(t, "ROLLOUT_PIN_HELM_CONTROLLER"), builtByMake(t, "ROLLOUT_PIN_FLUX")
	log.SetLogger(logr.Discard())
	env := &envtest.Environment{
		BinaryAssetsDirectory: realtest.Kube(t),
		UseExistingCluster:    new(false),
		CRDDirectoryPaths: []string{
			"testdata",
			filepath.Join(helmController, "crds.yaml"),
			crdFolder(t, "github.com/fluxcd/kustomize-controller@v1.9.6"),
			crdFolder(t, "github.com/fluxcd/source-controller@v1.9.6"),
		},
		CRDInstallOptions:        envtest.CRDInstallOptions{MaxTime: patience},
		ControlPlaneStartTimeout: patience,
		ControlPlaneStopTimeout:  patience,
	}
	// Without a default route the server cannot choose an address.
	env.ControlPlane.GetAPIServer().Configure().Set("advertise-address", "127.0.0.1").Set("endpoint-reconciler-type", "none")
	config, err := env.Start()
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, env.Stop()) })

	c := &cluster{client: dynamic.NewForConfigOrDie(config), storage: t.TempDir()}
	server := httptest.NewServer(http.FileServer(http.Dir(c.storage)))
	t.Cleanup(server.Close)
	c.storageURL = server.URL

	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, env.KubeConfig, 0o600))
	startController(t, filepath.Join(helmController, "helm-controller"), kubeconfig)
	startController(t, filepath.Join(flux, "kustomize-controller"), kubeconfig)
	poolcontroller.Start(t, config)
	return c
}

func builtByMake(t *testing.T, variable string) (path string) {
	if os.Getenv(variable) == "" {
		realtest.Skip(t, "flux", variable+" is not set: run `make test-helm-controller`")
	}
	return os.Getenv(variable)
}

func crdFolder(t *testing.T, module string) string {
	text, err := exec.CommandContext(t.Context(), "go", "mod", "download", "-json", module).Output()
	require.NoError(t, err, "%s", text)
	var downloaded struct{ Dir string }
	require.NoError(t, json.Unmarshal(text, &downloaded))
	return filepath.Join(downloaded.Dir, "config", "crd", "bases")
}

// startController runs a controller until the test ends, and shows the end of its log on failure.
func startController(t *testing.T, program, kubeconfig string) {
	var out bytes.Buffer
	cmd := exec.Command(program, "--enable-leader-election=false", "--metrics-addr=127.0.0.1:0", "--health-addr=127.0.0.1:0", "--requeue-dependency=1s")
	cmd.Dir, cmd.Stdout, cmd.Stderr = t.TempDir(), &out, &out
	cmd.Env = []string{"KUBECONFIG=" + kubeconfig, "HOME=" + cmd.Dir, "TMPDIR=" + cmd.Dir, "RUNTIME_NAMESPACE=default"}
	require.NoError(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("%s:\n%s", filepath.Base(program), out.Bytes()[max(0, out.Len()-2000):])
		}
	})
}

// patience only ends a test that hangs. No result depends on it.
const patience = 3 * time.Minute

// eventually polls until a condition holds. The condition also describes what it saw.
func eventually(t *testing.T, condition func() (done bool, seen object)) {
	t.Helper()
	for deadline := time.Now().Add(patience); ; time.Sleep(300 * time.Millisecond) {
		done, seen := condition()
		if done {
			return
		}
		require.True(t, time.Now().Before(deadline), "timed out at %s: %+v", seen.Metadata.Name, seen.Status)
	}
}
