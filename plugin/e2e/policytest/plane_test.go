// Package policytest holds the admission policies against a real API server with the
// CRD of Clusters as Cluster API ships it, extended by the pin.
package policytest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	apiextensions "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

var clusters = schema.GroupVersionResource{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "clusters"}

// plane is the control plane of the package.
type plane struct {
	env *envtest.Environment
	// setup is exempt from the policies, user is not.
	setup, user dynamic.Interface
	warned      *warnings
	kubeconfig  string
}

// warnings collects what the API server warns of.
type warnings struct {
	sync.Mutex
	texts []string
}

func (w *warnings) HandleWarningHeaderWithContext(_ context.Context, _ int, _, text string) {
	w.Lock()
	defer w.Unlock()
	w.texts = append(w.texts, text)
}

// take returns the warnings since the last call.
func (w *warnings) take() []string {
	w.Lock()
	defer w.Unlock()
	out := w.texts
	w.texts = nil
	return out
}

const exempt = "break-glass"

var shared struct {
	sync.Once
	*plane
	err error
}

// patience is long, because it passes only when a test fails.
const patience = 5 * time.Minute

func TestMain(m *testing.M) {
	program.MainIfNamed()
	log.SetLogger(logr.Discard())
	code := m.Run()
	if shared.plane != nil {
		if err := shared.env.Stop(); err != nil {
			fmt.Fprintln(os.Stderr, err)
		}
	}
	os.Exit(code)
}

func start(t testing.TB) *plane {
	t.Helper()
	dir := realtest.Kube(t)
	shared.Do(func() { shared.plane, shared.err = launch(dir) })
	require.NoError(t, shared.err)
	return shared.plane
}

func launch(dir string) (*plane, error) {
	crds, err := definitions()
	if err != nil {
		return nil, err
	}
	p := &plane{env: &envtest.Environment{BinaryAssetsDirectory: dir, CRDs: crds}, warned: &warnings{}}
	p.env.ControlPlaneStartTimeout, p.env.ControlPlaneStopTimeout, p.env.CRDInstallOptions.MaxTime = patience, patience, patience
	if _, err := p.env.Start(); err != nil {
		return nil, err
	}
	if p.setup, _, err = p.as("setup", "system:masters", exempt); err != nil {
		return p, err
	}
	p.user, p.kubeconfig, err = p.as("user", "system:masters")
	return p, err
}

func (p *plane) as(name string, groups ...string) (dynamic.Interface, string, error) {
	user, err := p.env.AddUser(envtest.User{Name: name, Groups: groups}, &rest.Config{QPS: -1, WarningHandlerWithContext: p.warned})
	if err != nil {
		return nil, "", err
	}
	text, err := user.KubeConfig()
	if err != nil {
		return nil, "", err
	}
	client, err := dynamic.NewForConfig(user.Config())
	return client, string(text), err
}

// definitions are the CRDs of Cluster API. A pin is a string of 1 to 256 characters, as
// the proposal has it.
func definitions() ([]*apiextensions.CustomResourceDefinition, error) {
	out, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "sigs.k8s.io/cluster-api").Output()
	if err != nil {
		return nil, fmt.Errorf("find the module of Cluster API: %w", err)
	}
	var crds []*apiextensions.CustomResourceDefinition
	for _, dir := range []string{"core", filepath.Join("controlplane", "kubeadm")} {
		files, err := filepath.Glob(filepath.Join(strings.TrimSpace(string(out)), dir, "config", "crd", "bases", "*.yaml"))
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				return nil, err
			}
			crd := &apiextensions.CustomResourceDefinition{}
			if err := yaml.Unmarshal(text, crd); err != nil {
				return nil, fmt.Errorf("%s: %w", file, err)
			}
			if crd.Name == "clusters.cluster.x-k8s.io" {
				addPin(crd)
			}
			crds = append(crds, crd)
		}
	}
	return append(crds, nodePools()), nil
}

// nodePools stands for the API of HyperShift, whose module is not used here.
func nodePools() *apiextensions.CustomResourceDefinition {
	anything := true
	return &apiextensions.CustomResourceDefinition{
		ObjectMeta: metav1.ObjectMeta{Name: "nodepools.hypershift.openshift.io"},
		Spec: apiextensions.CustomResourceDefinitionSpec{
			Group: "hypershift.openshift.io", Scope: apiextensions.NamespaceScoped,
			Names: apiextensions.CustomResourceDefinitionNames{Plural: "nodepools", Kind: "NodePool"},
			Versions: []apiextensions.CustomResourceDefinitionVersion{{
				Name: "v1beta1", Served: true, Storage: true,
				Schema: &apiextensions.CustomResourceValidation{OpenAPIV3Schema: &apiextensions.JSONSchemaProps{Type: "object", XPreserveUnknownFields: &anything}},
			}},
		},
	}
}

func addPin(crd *apiextensions.CustomResourceDefinition) {
	least, most := int64(1), int64(256)
	for _, v := range crd.Spec.Versions {
		spec := v.Schema.OpenAPIV3Schema.Properties["spec"]
		workers := spec.Properties["topology"].Properties["workers"]
		for _, list := range []string{"machineDeployments", "machinePools"} {
			workers.Properties[list].Items.Schema.Properties["version"] = apiextensions.JSONSchemaProps{Type: "string", MinLength: &least, MaxLength: &most}
		}
	}
}

// run is the program with the kubeconfig of the user.
func (p *plane) run(t testing.TB, args ...string) (out, errOut string, code int) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(file, []byte(p.kubeconfig), 0o600))
	var stdout, stderr strings.Builder
	code = plugin.Main(t.Context(), append(append([]string{"kubectl-rollout_pin"}, args...), "--kubeconfig", file, "--cache-dir", t.TempDir()), strings.NewReader(""), &stdout, &stderr)
	return stdout.String(), stderr.String(), code
}

// install applies what `admission print` prints and removes it after the test.
func (p *plane) install(t testing.TB, manifests string) {
	t.Helper()
	for _, doc := range strings.Split(manifests, "---\n") {
		o := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal([]byte(doc), &o.Object))
		if len(o.Object) == 0 {
			continue
		}
		client := p.setup.Resource(policies(o.GetKind()))
		_, err := client.Apply(t.Context(), o.GetName(), o, metav1.ApplyOptions{FieldManager: "test", Force: true})
		require.NoError(t, err)
		t.Cleanup(func() {
			if err := client.Delete(context.Background(), o.GetName(), metav1.DeleteOptions{}); !errors.IsNotFound(err) {
				require.NoError(t, err)
			}
		})
	}
}

func policies(kind string) schema.GroupVersionResource {
	resource := "validatingadmissionpolicies"
	if strings.HasSuffix(kind, "Binding") {
		resource = "validatingadmissionpolicybindings"
	}
	return schema.GroupVersionResource{Group: "admissionregistration.k8s.io", Version: "v1", Resource: resource}
}

// await tries a write as a dry run until the policies speak of it.
func (p *plane) await(t testing.TB, probe *unstructured.Unstructured, resource schema.GroupVersionResource, text string) {
	t.Helper()
	require.Eventually(t, func() bool {
		p.warned.take()
		_, err := p.user.Resource(resource).Namespace(probe.GetNamespace()).Create(t.Context(), probe.DeepCopy(), metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		return (err != nil && strings.Contains(err.Error(), text)) ||
			slices.ContainsFunc(p.warned.take(), func(w string) bool { return strings.Contains(w, text) })
	}, patience, 100*time.Millisecond, "the policies are not active")
}

func yamlInto(text string, into any) error { return yaml.Unmarshal([]byte(text), into) }
