package drains

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

const heldFinalizer = "example.com/held"

// cluster is one scenario's share of the API server: a namespace, and the Nodes labelled with its name.
type cluster struct {
	scenario
	t      *testing.T
	api    client.Client
	name   string
	random *rand.Rand
	// nodes has the names of all Nodes that a pool has ever had.
	nodes   map[string][]string
	probes  int
	rolling bool
}

// startCluster brings a random scenario to the state before its change.
func startCluster(t *testing.T, api client.Client, seed int) *cluster {
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	c := &cluster{scenario: randomScenario(random), t: t, api: api, name: fmt.Sprint("seed", seed), random: random, nodes: map[string][]string{}}
	c.create(fmt.Sprintf("{apiVersion: v1, kind: Namespace, metadata: {name: %s, labels: {cluster: %[1]s}}}", c.name))
	for _, p := range c.before {
		for range p.size {
			c.addNode(p)
		}
	}
	if c.hasControlPlane {
		c.addNode(pool{name: "plane", template: template{zone: "zone-a", taint: controlPlane}})
	}

	firstNode := c.nodes[rollingPool][0]
	for _, a := range c.apps {
		if a.hasVolumes() {
			c.provision(a)
		}
		for _, manifest := range a.manifests(c.name, firstNode) {
			c.create(manifest)
		}
		for i := range a.budgets {
			c.create(a.budgetManifest(i))
		}
	}
	c.settle()

	for _, a := range c.apps {
		c.injectFault(a)
	}
	c.settle()
	c.retryPendingPods(firstNode)
	return c
}

func (c *cluster) addNode(p pool) {
	name := fmt.Sprint(c.name, "-", p.name, len(c.nodes[p.name]))
	c.nodes[p.name] = append(c.nodes[p.name], name)
	c.create(p.nodeManifest(c.name, name))
}

// provision puts the volumes on the Nodes of the first pool, or in its zone.
func (c *cluster) provision(a app) {
	nodes := c.nodes[rollingPool]
	for i := range a.replicas {
		key := corev1.LabelHostname
		value := nodes[i%len(nodes)]
		if a.trait == zonalVolume {
			key = corev1.LabelTopologyZone
			value = c.before[0].zone
		}
		for _, manifest := range volumeManifests(c.name, fmt.Sprint("data-", a.name, "-", i), key, value) {
			c.create(manifest)
		}
	}
}

// stop keeps the scenario's objects from costing time in later ones.
func (c *cluster) stop() {
	ctx := c.t.Context()
	for _, kind := range []client.Object{
		&policyv1.PodDisruptionBudget{}, &appsv1.Deployment{}, &appsv1.ReplicaSet{}, &appsv1.StatefulSet{}, &appsv1.DaemonSet{}, &batchv1.Job{}, &corev1.Pod{},
	} {
		require.NoError(c.t, c.api.DeleteAllOf(ctx, kind, client.InNamespace(c.name), client.GracePeriodSeconds(0)))
	}
	require.NoError(c.t, c.api.DeleteAllOf(ctx, &corev1.Node{}, client.MatchingLabels{"cluster": c.name}))
}

func (c *cluster) injectFault(a app) {
	pods := c.pods(client.MatchingLabels{"app": a.name})
	// Names are random, so the Node chooses the pod.
	pod := &pods[0]
	for i := range pods {
		if pods[i].Spec.NodeName > pod.Spec.NodeName {
			pod = &pods[i]
		}
	}

	if pod.Spec.NodeName == "" {
		return
	}
	if a.trait == oneUnready {
		c.setRunning(pod, corev1.ConditionFalse)
	}
	if a.trait == oneFinalizing {
		require.NoError(c.t, c.api.Patch(c.t.Context(), pod, mergePatch(`{"metadata": {"finalizers": [%q]}}`, heldFinalizer)))
		require.NoError(c.t, c.api.Delete(c.t.Context(), pod))
	}
}

func mergePatch(format string, args ...any) client.Patch {
	return client.RawPatch(types.MergePatchType, fmt.Appendf(nil, format, args...))
}

func (c *cluster) create(manifest string) {
	object := &unstructured.Unstructured{}
	require.NoError(c.t, yaml.Unmarshal([]byte(manifest), &object.Object), manifest)
	object.SetNamespace(c.name)
	require.NoError(c.t, c.api.Create(c.t.Context(), object), manifest)
}

func (c *cluster) pods(selector client.ListOption) []corev1.Pod {
	var list corev1.PodList
	require.NoError(c.t, c.api.List(c.t.Context(), &list, client.InNamespace(c.name), selector))
	return list.Items
}

func (c *cluster) listNodes() []corev1.Node {
	var list corev1.NodeList
	require.NoError(c.t, c.api.List(c.t.Context(), &list, client.MatchingLabels{"cluster": c.name}))
	return list.Items
}

// dump is what the manual's kubectl command saves.
func (c *cluster) dump() []byte {
	labelled := client.MatchingLabels{"cluster": c.name}
	namespaced := client.InNamespace(c.name)
	kinds := []struct {
		apiVersion, kind string
		selector         client.ListOption
	}{
		{"v1", "Node", labelled},
		{"v1", "Namespace", labelled},
		{"v1", "Pod", namespaced},
		{"policy/v1", "PodDisruptionBudget", namespaced},
		{"apps/v1", "DaemonSet", namespaced},
		{"v1", "PersistentVolume", labelled},
		{"v1", "PersistentVolumeClaim", namespaced},
	}

	all := unstructured.UnstructuredList{Object: map[string]any{"apiVersion": "v1", "kind": "List"}}
	for _, k := range kinds {
		list := unstructured.UnstructuredList{Object: map[string]any{"apiVersion": k.apiVersion, "kind": k.kind + "List"}}
		require.NoError(c.t, c.api.List(c.t.Context(), &list, k.selector))
		all.Items = append(all.Items, list.Items...)
	}

	text, err := yaml.Marshal(all.UnstructuredContent())
	require.NoError(c.t, err)
	return text
}
