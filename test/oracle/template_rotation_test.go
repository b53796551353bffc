package oracle

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/core/reconcilers/topology/cluster/structuredmerge"
	"sigs.k8s.io/cluster-api/exp/topology/desiredstate"
	"sigs.k8s.io/cluster-api/exp/topology/scope"
	"sigs.k8s.io/cluster-api/feature"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const (
	clusterWithWorkers = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: default}
spec:
  topology:
    classRef: {name: general}
    version: v1.32.1
    workers: {machineDeployments: [{class: workers, name: md-0, replicas: 2}]}
`
	// classFormat takes the kind of the machine template, its name, and the class's patches.
	classFormat = `apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: general, namespace: default}
spec:
  infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerClusterTemplate, name: x}}
  controlPlane: {templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: x}}
  workers:
    machineDeployments:
    - class: workers
      bootstrap: {templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: x}}
      infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: %s, name: %s}}
  %s
`
	labelPatch = `patches:
  - name: team
    definitions:
    - selector: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: KIND, matchResources: {machineDeploymentClass: {names: [workers]}}}
      jsonPatches: [{op: add, path: /spec/template/metadata, value: {labels: {team: shop}}}]`
)

// workerClass is a ClusterClass with the machine template of its workers. Each field is a piece of YAML.
type workerClass struct {
	// labels are those of the template object itself.
	labels string
	// besideTemplate goes into spec, besideSpec into spec.template, and machine into spec.template.spec.
	besideTemplate, besideSpec, machine string
	patches                             string
}

// TestTemplateRotation edits each level of a class's machine template. The workers must roll exactly if the topology
// controller's own comparison finds a change in the generated template's spec, for which it creates a new template.
func TestTemplateRotation(t *testing.T) {
	log.SetLogger(logr.Discard())
	require.NoError(t, feature.MutableGates.Set("ClusterTopology=true"))
	labelled := workerClass{besideSpec: "metadata: {labels: {team: shop}},"}
	edits := []struct {
		name     string
		from, to workerClass
		rotates  bool
	}{
		{name: "only the template's name"},
		{name: "a label of the template itself", to: workerClass{labels: "team: shop"}},
		{name: "a field of the machine", to: workerClass{machine: "failureDomain: east"}, rotates: true},
		{name: "a field beside the template", to: workerClass{besideTemplate: "nodeReuse: true,"}, rotates: true},
		{name: "a new label of the machine", to: labelled, rotates: true},
		{name: "a removed label of the machine", from: labelled, rotates: true},
		{name: "an unchanged label of the machine", from: labelled, to: labelled},
		{name: "an annotation of the machine", to: workerClass{besideSpec: "metadata: {annotations: {team: shop}},"}, rotates: true},
		{name: "a label without a value", from: labelled, to: workerClass{besideSpec: `metadata: {labels: {team: shop, spot: ""}},`}, rotates: true},
		{name: "an empty map of annotations", from: labelled, to: workerClass{besideSpec: "metadata: {labels: {team: shop}, annotations: {}},"}, rotates: true},
		{name: "a patch that labels the machine", to: workerClass{patches: labelPatch}, rotates: true},
	}

	// The plugin has a description of each of these kinds except the last.
	for _, kind := range []string{"AWSMachineTemplate", "Metal3MachineTemplate", "VSphereMachineTemplate", "RackMachineTemplate"} {
		for _, edit := range edits {
			t.Run(kind+"/"+edit.name, func(t *testing.T) {
				old, changed := edit.from.manifests(kind, "old"), edit.to.manifests(kind, "new")
				require.Equal(t, edit.rotates, controllerRotates(t, old, changed), "the topology controller")

				want := rollout.No
				if edit.rotates {
					want = rollout.Yes
				}
				assert.Equal(t, want, workersVerdict(t, old, changed))
			})
		}
	}
}

type classManifests struct{ class, machineTemplate string }

func (c workerClass) manifests(kind, templateName string) classManifests {
	return classManifests{
		class: fmt.Sprintf(classFormat, kind, templateName, strings.ReplaceAll(c.patches, "KIND", kind)),
		machineTemplate: fmt.Sprintf(`apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: %s
metadata: {name: %s, namespace: default, labels: {%s}}
spec: {%s template: {%s spec: {%s}}}
`, kind, templateName, c.labels, c.besideTemplate, c.besideSpec, c.machine),
	}
}

func workersVerdict(t *testing.T, old, changed classManifests) rollout.Answer {
	t.Helper()
	shared := []string{clusterWithWorkers}
	for _, kind := range [][2]string{{"infrastructure", "DockerCluster"}, {"controlplane", "KubeadmControlPlane"}, {"bootstrap", "KubeadmConfig"}} {
		const format = "apiVersion: %s.cluster.x-k8s.io/v1beta2\nkind: %sTemplate\nmetadata: {name: x}\nspec: {template: {spec: {}}}\n"
		shared = append(shared, fmt.Sprintf(format, kind[0], kind[1]))
	}
	verdicts, _ := rollout.Evaluate(rollout.Input{
		Base:    snapshot(t, append([]string{old.class, old.machineTemplate}, shared...)...),
		New:     snapshot(t, append([]string{changed.class, changed.machineTemplate}, shared...)...),
		Whole:   true,
		Selects: func(*model.Object) bool { return true },
	})
	i := slices.IndexFunc(verdicts, func(r rollout.Rollout) bool { return r.Pool == "md-0" })
	require.GreaterOrEqual(t, i, 0, "the workers have a verdict: %+v", verdicts)
	return verdicts[i].Rolls
}

// controllerRotates compares the generated templates as the controller's reconcileReferencedTemplate does.
func controllerRotates(t *testing.T, old, changed classManifests) bool {
	t.Helper()
	current, desired := generatedMachineTemplate(t, old), generatedMachineTemplate(t, changed)
	desired.SetName(current.GetName())
	server := serverWithoutDefaults{fake.NewClientBuilder().Build()}
	helper, err := structuredmerge.NewServerSidePatchHelper(t.Context(), current, desired, server, noCache{})
	require.NoError(t, err)
	return helper.HasSpecChanges()
}

func generatedMachineTemplate(t *testing.T, m classManifests) *unstructured.Unstructured {
	t.Helper()
	scheme := runtime.NewScheme()
	require.NoError(t, clusterv1.AddToScheme(scheme))
	require.NoError(t, apiextensionsv1.AddToScheme(scheme))
	s := scope.New(decode(t, scheme, clusterWithWorkers).(*clusterv1.Cluster))
	s.Current.ControlPlane = &scope.ControlPlaneState{}
	s.Blueprint = blueprint(s.Current.Cluster)
	s.Blueprint.ClusterClass = decode(t, scheme, m.class).(*clusterv1.ClusterClass)
	s.Blueprint.MachineDeployments["workers"].InfrastructureMachineTemplate = decode(t, scheme, m.machineTemplate).(*unstructured.Unstructured)

	reader := fake.NewClientBuilder().WithScheme(scheme).WithObjects(contract("kubeadmcontrolplanes.controlplane")).Build()
	generator, err := desiredstate.NewGenerator(reader, workloadCache{client: reader}, nil, nil, nil)
	require.NoError(t, err)
	desired, err := generator.Generate(t.Context(), s)
	require.NoError(t, err)
	return desired.MachineDeployments["md-0"].InfrastructureMachineTemplate
}

// serverWithoutDefaults answers the controller's dry runs with the object that it was sent.
type serverWithoutDefaults struct{ client.Client }

func (serverWithoutDefaults) Apply(context.Context, runtime.ApplyConfiguration, ...client.ApplyOption) error {
	return nil
}

// noCache makes the controller repeat every dry run.
type noCache struct{}

func (noCache) Add(string)           {}
func (noCache) Has(_, _ string) bool { return false }
