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
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/exp/topology/desiredstate"
	"sigs.k8s.io/cluster-api/exp/topology/scope"
	"sigs.k8s.io/cluster-api/feature"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

const (
	runningCluster = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: default}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: shop-cp}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: shop}
  topology:
    classRef: {name: general}
    version: v1.32.1
    workers:
      machineDeployments: [{class: workers, name: md-0}]
      machinePools: [{class: workers, name: mp-0}]
`
	runningObjects = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: shop-cp, namespace: default, labels: {cluster.x-k8s.io/cluster-name: shop}}
spec: {version: v1.32.1}
status: {versions: [{version: v1.32.1}]}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: shop-md-0, namespace: default, labels: {cluster.x-k8s.io/cluster-name: shop, topology.cluster.x-k8s.io/owned: "", topology.cluster.x-k8s.io/deployment-name: md-0}}
spec:
  selector: {matchLabels: {topology.cluster.x-k8s.io/deployment-name: md-0}}
  template: {spec: {version: v1.32.1}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {name: shop-md-0-a, namespace: default, labels: {cluster.x-k8s.io/cluster-name: shop, topology.cluster.x-k8s.io/deployment-name: md-0}}
spec: {version: v1.32.1}
status: {nodeInfo: {machineID: machine, kubeletVersion: v1.32.1}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: shop-mp-0, namespace: default, labels: {cluster.x-k8s.io/cluster-name: shop, topology.cluster.x-k8s.io/owned: "", topology.cluster.x-k8s.io/pool-name: mp-0}}
spec: {template: {spec: {version: v1.32.1}}}
status: {nodeRefs: [{name: node}]}
---
apiVersion: v1
kind: Node
metadata: {name: node, annotations: {cluster.x-k8s.io/cluster-name: shop}}
status: {nodeInfo: {machineID: node, kubeletVersion: v1.32.1}}
`
)

// TestUpgradeStartsWithoutVersionCheck gives a Cluster a new version, and the annotation that turns off the
// webhook's checks. It then asks the topology controller's own code whether the control plane gets that version.
func TestUpgradeStartsWithoutVersionCheck(t *testing.T) {
	log.SetLogger(logr.Discard())
	require.NoError(t, feature.MutableGates.Set("ClusterTopology=true"))
	const annotation = `annotations: {unsafe.topology.cluster.x-k8s.io/disable-update-version-check: ""}`
	upgraded := textedit.First(runningCluster, "v1.32.1", "v1.33.0", "name: shop,", "name: shop, "+annotation+",")

	for name, c := range map[string]struct {
		from, to string
		starts   bool
		// failure is a part of the controller's error, if it has one.
		failure string
	}{
		"all versions agree":                {from: "machineID: node", to: "machineID: other", starts: true},
		"a suffix in a MachineDeployment":   {from: "machine, kubeletVersion: v1.32.1", to: "machine, kubeletVersion: v1.32.1-eks-5d6e7f8"},
		"a suffix in a MachinePool":         {from: "node, kubeletVersion: v1.32.1", to: "node, kubeletVersion: v1.32.1+k0s"},
		"a control plane without a version": {from: "spec: {version: v1.32.1}", to: "spec: {}", failure: "spec.version"},
		"an invalid version in its status":  {from: "[{version: v1.32.1}]", to: "[{version: latest}]", failure: "failed to parse .status.versions"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(1)
			class, _, _ := strings.Cut(w.class("general"), "  kubernetesVersions")
			w.old, w.new = runningCluster, upgraded
			w.observed = append(strings.Split(textedit.First(runningObjects, c.from, c.to), "---\n"), class)
			require.NoError(t, w.webhook(t))

			next, err := w.nextControlPlaneVersion(t)
			if c.failure != "" {
				require.ErrorContains(t, err, c.failure)
			} else {
				require.NoError(t, err)
			}
			assert.Equal(t, c.starts, next == "v1.33.0", "the controller sets %q", next)

			in := topology.Input{New: snapshot(t, w.new), Base: snapshot(t, append(w.observed, w.old)...), Live: true}
			ours := topology.NewEvaluator().Evaluate(topology.Changes(in)[0])
			assert.Equal(t, c.starts, slices.ContainsFunc(ours.Plan, func(s plan.Step) bool { return s.Target == plan.ControlPlane }), ours.Plan)
			assert.Equal(t, c.starts, !strings.Contains(ours.Stuck, "would never start the upgrade"), ours.Findings)
		})
	}
}

// nextControlPlaneVersion computes the desired state of the new Cluster, as one pass of the topology controller does.
func (w *world) nextControlPlaneVersion(t *testing.T) (string, error) {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{corev1.AddToScheme, clusterv1.AddToScheme, apiextensionsv1.AddToScheme} {
		require.NoError(t, add(scheme))
	}
	s := scope.New(decode(t, scheme, w.new).(*clusterv1.Cluster))
	s.Blueprint = blueprint(s.Current.Cluster)
	objects := []client.Object{contract("kubeadmcontrolplanes.controlplane")}
	for _, text := range w.observed {
		o := decode(t, scheme, text)
		objects = append(objects, o)
		switch o := o.(type) {
		case *unstructured.Unstructured:
			s.Current.ControlPlane = &scope.ControlPlaneState{Object: o}
		case *clusterv1.MachineDeployment:
			s.Current.MachineDeployments = scope.MachineDeploymentsStateMap{"md-0": {Object: o}}
		case *clusterv1.MachinePool:
			s.Current.MachinePools = scope.MachinePoolsStateMap{"mp-0": {Object: o}}
		case *clusterv1.ClusterClass:
			o.Spec.ControlPlane.MachineInfrastructure = clusterv1.ControlPlaneClassMachineInfrastructureTemplate{} // It has no say in the version.
			s.Blueprint.ClusterClass = o
		}
	}

	reader := fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).Build()
	generator, err := desiredstate.NewGenerator(reader, workloadCache{client: reader}, nil, nil, nil)
	require.NoError(t, err)
	desired, err := generator.Generate(t.Context(), s)
	if err != nil {
		return "", err
	}
	next, _, err := unstructured.NestedString(desired.ControlPlane.Object.Object, "spec", "version")
	return next, err
}

// blueprint has an empty template for each reference of the class "general".
func blueprint(cluster *clusterv1.Cluster) *scope.ClusterBlueprint {
	template := func(group, kind string) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": fmt.Sprintf("%s.cluster.x-k8s.io/v1beta2", group), "kind": kind + "Template",
			"metadata": map[string]any{"name": "x", "namespace": "default"},
			"spec":     map[string]any{"template": map[string]any{"spec": map[string]any{}}},
		}}
	}
	return &scope.ClusterBlueprint{
		Topology:                      cluster.Spec.Topology,
		InfrastructureClusterTemplate: template("infrastructure", "DockerCluster"),
		ControlPlane:                  &scope.ControlPlaneBlueprint{Template: template("controlplane", "KubeadmControlPlane")},
		MachineDeployments: map[string]*scope.MachineDeploymentBlueprint{"workers": {
			BootstrapTemplate: template("bootstrap", "KubeadmConfig"), InfrastructureMachineTemplate: template("infrastructure", "DockerMachine"),
		}},
		MachinePools: map[string]*scope.MachinePoolBlueprint{"workers": {
			BootstrapTemplate: template("bootstrap", "KubeadmConfig"), InfrastructureMachinePoolTemplate: template("infrastructure", "DockerMachinePool"),
		}},
	}
}

// workloadCache reads Nodes where everything else is.
type workloadCache struct {
	clustercache.ClusterCache
	client client.Client
}

func (c workloadCache) GetClient(context.Context, client.ObjectKey) (client.Client, error) {
	return c.client, nil
}
