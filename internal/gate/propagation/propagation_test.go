package propagation

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

// The tests in hack/controllers cover what running controllers can show. These cover
// the limits of time, and what cannot be computed.

func object(t *testing.T, text string) *checks.Object {
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &node))
	return checks.NewObject(node.Content[0], checks.Origin{})
}

var noon = time.Date(2026, 9, 20, 12, 0, 0, 0, time.UTC)

const (
	editedAtNoon = `namespace: prod, generation: 2, managedFields: [{manager: flux, time: "2026-09-20T12:00:00Z"}]`
	deployment   = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment,
metadata: {name: web, namespace: prod, labels: {topology.cluster.x-k8s.io/deployment-name: web}}}`
	topology = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: shop, namespace: prod, generation: 2},
spec: {controlPlaneRef: {name: cp}, topology: {classRef: {name: general}, workers: {machineDeployments: [{name: web}]}}},
status: {observedGeneration: 2, conditions: [{type: TopologyReconciled, status: "True", observedGeneration: 2}]}}`
	external = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: ClusterClass, metadata: {name: general, ` + editedAtNoon + `},
spec: {patches: [{name: own, external: {generatePatchesExtension: own}}]}, status: {observedGeneration: 2}}`
	nodePool = `{apiVersion: hypershift.openshift.io/v1beta1, kind: NodePool, metadata: {name: web, namespace: prod}, spec: {config: [{name: kubelet}]}}`
	hosted   = `{apiVersion: hypershift.openshift.io/v1beta1, kind: HostedCluster, metadata: {name: shop, ` + editedAtNoon + `}, status: {}}`
)

func TestStages(t *testing.T) {
	for name, c := range map[string]struct {
		// objects begin with the pool.
		objects []string
		// at the edit, and two minutes later.
		first, later Stage
	}{
		"a class that cannot be evaluated":              {[]string{deployment, topology, external}, Unseen, Arrived},
		"a class that cannot be read":                   {[]string{deployment, topology}, Unseen, Arrived},
		"a class whose controller is down":              {[]string{deployment, topology, strings.Replace(external, "observedGeneration: 2", "observedGeneration: 1", 1)}, Unseen, Unseen},
		"only the Cluster controller has seen the edit": {[]string{deployment, strings.Replace(topology, `"True", observedGeneration: 2`, `"True", observedGeneration: 1`, 1), external}, Unseen, Unseen},
		"a patch fails":                                 {[]string{deployment, strings.Replace(topology, `"True"`, `"False", reason: ReconcileFailed`, 1), external}, Failed, Failed},
		"another pool is deferred":                      {[]string{deployment, strings.Replace(topology, `"True"`, `"False", reason: MachineDeploymentsUpgradeDeferred`, 1), external}, Unseen, Arrived},
		"a HostedCluster":                               {[]string{nodePool, hosted}, Unseen, Arrived},
		"a control plane upgrade":                       {[]string{nodePool, strings.Replace(hosted, "status: {}", "status: {version: {history: [{state: Partial}, {state: Completed}]}}", 1)}, Unseen, Underway},
		"a ConfigMap":                                   {[]string{nodePool, `{apiVersion: v1, kind: ConfigMap, metadata: {name: kubelet, ` + strings.Replace(editedAtNoon, "generation: 2, ", "", 1) + `}}`}, Unseen, Arrived},
		"a server whose clock is ahead":                 {[]string{nodePool, strings.Replace(hosted, "T12:", "T13:", 1)}, Unseen, Arrived},
		"an old edit":                                   {[]string{nodePool, strings.Replace(hosted, "T12:", "T11:", 1)}, Arrived, Arrived},
	} {
		var all []*checks.Object
		for _, text := range c.objects {
			all = append(all, object(t, text))
		}
		in := Input{Snapshot: checks.NewBuilder().Snapshot().With(all...), Now: noon, Pools: []Pool{{all[0], "shop"}}}
		in.Fetch = func(context.Context, []checks.Reference, map[checks.GroupKind]string) ([]*checks.Object, error) {
			return all, nil
		}
		var tracer Tracer
		for _, want := range []Stage{c.first, c.later} {
			got, err := tracer.Trace(t.Context(), in)
			require.NoError(t, err)
			assert.Equal(t, want, got.Pools[all[0].Reference()].Stage, "%s, at %s", name, in.Now)
			in.Now = in.Now.Add(2 * time.Minute)
		}
	}
}

func TestDifference(t *testing.T) {
	live := object(t, `
metadata: {managedFields: [{manager: capi-topology, operation: Apply, fieldsV1: {f:spec: {f:image: {}, f:files: {}, f:tags: {}, f:disk: {f:size: {}}}}}]}
spec: {image: one, files: [{path: /web-x7f2k, mode: "0600"}], tags: {a: a, b: b}, disk: {size: 10, type: default}, other: theirs}`)
	const same = `{image: one, files: [{path: /web, mode: "0600"}], tags: {a: a, b: b}, disk: {size: 10}, unset: {}}`
	for _, c := range []struct{ from, to, want string }{
		{"", "", ""},
		{"one", "two", "spec.image"},
		{"image: one, ", "", "spec.image"},
		{`, mode: "0600"`, "", "spec.files"},
		{", b: b", "", "spec.tags.b"},
		{"disk: {size: 10}, ", "", "spec.disk.size"},
		{"unset: {}", "unset: {spot: false}", "spec.unset.spot"},
	} {
		desired := content(object(t, "spec: "+strings.Replace(same, c.from, c.to, 1)))
		assert.Equal(t, c.want, pair{live, desired}.difference(renamer(map[string]string{"web-x7f2k": "web"})), "%+v", c)
	}
}
