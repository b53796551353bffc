// Package gitops tests the preflight hooks with the real kustomize-controller, Argo CD,
// API server and Job controller. It is a module of its own, because Argo CD's sync
// engine brings much of Kubernetes with it.
package gitops

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

const (
	// repository is the root of the repository, seen from this package.
	repository = "../.."
	// namespace is the one that the files below gitops/ are made for.
	namespace = "clusters"
)

// plane is a control plane with what runs beside it.
type plane struct {
	cfg        *rest.Config
	client     kubernetes.Interface
	kubectl    string
	kubeconfig string
	// program is the plugin, built from this repository.
	program string
	kubelet *kubelet
	// lag is nil unless Argo CD or its sync engine runs.
	lag *lag
}

// program is the plugin, which the first test builds for all.
var program string

func TestMain(m *testing.M) {
	dir, err := os.MkdirTemp("", "rollout-pin")
	if err != nil {
		panic(err)
	}
	defer func() { _ = os.RemoveAll(dir) }()
	program = filepath.Join(dir, "kubectl-rollout_pin")
	log.SetLogger(logr.Discard())
	m.Run()
}

var buildProgram = sync.OnceValues(func() ([]byte, error) {
	return exec.Command("go", "build", "-C", repository, "-o", program, "./cmd/kubectl-rollout_pin").CombinedOutput()
})

// tool returns a program that hack/tool.sh has built, or skips the test.
func tool(t *testing.T, part, name string) string {
	t.Helper()
	variable := "ROLLOUT_PIN_" + strings.ToUpper(part)
	if os.Getenv(variable) == "" {
		realtest.Skip(t, part, variable+" is not set: run `make test-integration` or `make test-argocd`")
	}
	return filepath.Join(os.Getenv(variable), name)
}

// startPlane starts all of it, with the namespace and the CRDs in the given folders.
func startPlane(t *testing.T, crdFolders ...string) *plane {
	t.Helper()
	dir := realtest.Kube(t)
	p := &plane{kubectl: filepath.Join(dir, "kubectl"), program: program}
	out, err := buildProgram()
	require.NoError(t, err, "%s", out)

	env := newEnvironment(dir, crdFolders)
	if p.cfg, err = env.Start(); err != nil {
		// Another process may have taken a port, and envtest retries only with the same ones.
		t.Log(err, env.Stop())
		env = newEnvironment(dir, crdFolders)
		p.cfg, err = env.Start()
	}
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, env.Stop()) })
	p.client = kubernetes.NewForConfigOrDie(p.cfg)

	user, err := env.AddUser(envtest.User{Name: "admin", Groups: []string{"system:masters"}}, nil)
	require.NoError(t, err)
	text, err := user.KubeConfig()
	require.NoError(t, err)
	p.kubeconfig = filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(p.kubeconfig, text, 0o600))

	p.startControllers(t, filepath.Join(dir, "kube-controller-manager"))
	p.run(t, "", p.kubectl, "create", "namespace", namespace)
	p.kubelet = startKubelet(t, p)
	return p
}

func newEnvironment(dir string, crdFolders []string) *envtest.Environment {
	env := &envtest.Environment{
		BinaryAssetsDirectory: dir, CRDs: crds(), CRDDirectoryPaths: crdFolders,
		ControlPlaneStartTimeout: 5 * time.Minute, CRDInstallOptions: envtest.CRDInstallOptions{MaxTime: 5 * time.Minute},
		ControlPlaneStopTimeout: 5 * time.Minute, // it may hold a large fleet
	}
	// Pods get their token from the admission plugin that envtest leaves out.
	env.ControlPlane.GetAPIServer().Configure().Disable("disable-admission-plugins")
	// Without a default route the server cannot choose an address.
	env.ControlPlane.GetAPIServer().Configure().Set("advertise-address", "127.0.0.1").Set("endpoint-reconciler-type", "none")
	return env
}

// startControllers runs the controllers of Kubernetes that Jobs need.
func (p *plane) startControllers(t *testing.T, program string) {
	t.Helper()
	p.start(t, nil, program, "--kubeconfig="+p.kubeconfig, "--leader-elect=false", "--secure-port=0",
		"--controllers=job-controller,serviceaccount-controller,namespace-controller,garbage-collector-controller")
}

// start runs a server until the test ends, and shows the end of its log on failure.
func (p *plane) start(t *testing.T, env []string, program string, args ...string) {
	t.Helper()
	var out bytes.Buffer
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = t.TempDir(), &out, &out
	cmd.Env = append([]string{"KUBECONFIG=" + p.kubeconfig, "HOME=" + cmd.Dir, "TMPDIR=" + cmd.Dir}, env...)
	require.NoError(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("%s:\n%s", filepath.Base(program), out.Bytes()[max(0, out.Len()-2000):])
		}
	})
}

// reset brings the live cluster back to where the tests start from.
func (p *plane) reset(t *testing.T) {
	t.Helper()
	p.run(t, "", p.kubectl, "apply", "--server-side", "--force-conflicts", "-f", "testdata/live.yaml")
}

// liveVersion is the topology version of the Cluster that is in the API server.
func (p *plane) liveVersion(t *testing.T) string {
	t.Helper()
	return p.run(t, "", p.kubectl, "get", "cluster", "prod", "-n", namespace, "-o", "jsonpath={.spec.topology.version}")
}

// desired writes the example Cluster with another version into a new folder.
func (p *plane) desired(t *testing.T, version string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(repository, "gitops", "kustomize", "cluster", "cluster.yaml"))
	require.NoError(t, err)
	require.Contains(t, string(text), "version: v1.32.1")
	file := filepath.Join(t.TempDir(), "cluster.yaml")
	text = bytes.ReplaceAll(text, []byte("version: v1.32.1"), []byte("version: "+version))
	require.NoError(t, os.WriteFile(file, text, 0o600))
	return file
}

// run returns the standard output of a command that must succeed; kubectl acts
// as administrator.
func (p *plane) run(t *testing.T, stdin, program string, args ...string) string {
	t.Helper()
	return p.runIn(t, "", stdin, program, args...)
}

func (p *plane) runIn(t *testing.T, dir, stdin, program string, args ...string) string {
	t.Helper()
	var out, errOut bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "KUBECONFIG="+p.kubeconfig)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(stdin), &out, &errOut
	require.NoError(t, cmd.Run(), "%s %s\n%s%s", program, strings.Join(args, " "), &out, &errOut)
	return out.String()
}

// crds are the kinds of Cluster API and Metal3 that the check reads, without their schemas.
func crds() []*apiextensionsv1.CustomResourceDefinition {
	out := []*apiextensionsv1.CustomResourceDefinition{schemalessCRD("metal3.io", "v1alpha1", "BareMetalHost")}
	for prefix, kinds := range map[string]string{
		"":                "Cluster ClusterClass MachineDeployment MachineSet MachinePool Machine",
		"bootstrap.":      "KubeadmConfigTemplate",
		"controlplane.":   "KubeadmControlPlane KubeadmControlPlaneTemplate",
		"infrastructure.": "DockerCluster DockerClusterTemplate DockerMachineTemplate Metal3MachineTemplate",
	} {
		for kind := range strings.FieldsSeq(kinds) {
			out = append(out, schemalessCRD(prefix+"cluster.x-k8s.io", "v1beta2", kind))
		}
	}
	return out
}

func schemalessCRD(group, version, kind string) *apiextensionsv1.CustomResourceDefinition {
	plural := strings.Replace(strings.ToLower(kind)+"s", "sss", "sses", 1)
	schema := &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)}
	return &apiextensionsv1.CustomResourceDefinition{
		ObjectMeta: metav1.ObjectMeta{Name: plural + "." + group},
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: group, Scope: apiextensionsv1.NamespaceScoped,
			Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: kind, Plural: plural},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: version, Served: true, Storage: true,
				Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: schema},
			}},
		},
	}
}
