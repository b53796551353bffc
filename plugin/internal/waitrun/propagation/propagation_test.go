package propagation

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// The tests in test/controllers cover what running controllers can show. These cover
// the limits of time, and what cannot be computed.

func object(t *testing.T, text string) *model.Object {
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &node))
	return model.NewObject(node.Content[0], model.Origin{})
}

var noon = time.Date(2026, 9, 20, 12, 0, 0, 0, time.UTC)

const (
	editedAtNoon = `namespace: prod, generation: 2, managedFields: [{manager: flux, fieldsV1: {"f:spec": {"f:image": {}}}, time: "2026-09-20T12:00:00Z"}]`
	deployment   = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment,
metadata: {name: web, namespace: prod, labels: {topology.cluster.x-k8s.io/deployment-name: web}}}`
	topology = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: shop, namespace: prod, generation: 2},
spec: {controlPlaneRef: {name: cp}, topology: {classRef: {name: general}, workers: {machineDeployments: [{name: web}]}}},
status: {observedGeneration: 2, conditions: [{type: TopologyReconciled, status: "True", observedGeneration: 2}]}}`
	external = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: ClusterClass, metadata: {name: general, ` + editedAtNoon + `},
spec: {patches: [{name: own, external: {generatePatchesExtension: own}}]}, status: {observedGeneration: 2}}`
	nodePool      = `{apiVersion: hypershift.openshift.io/v1beta1, kind: NodePool, metadata: {name: web, namespace: prod}, spec: {config: [{name: kubelet}]}}`
	hostedCluster = `{apiVersion: hypershift.openshift.io/v1beta1, kind: HostedCluster, metadata: {name: shop, ` + editedAtNoon + `}, status: {}}`
)

const machinePool = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, metadata: {name: web, namespace: prod},
spec: {template: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachinePool, name: web}}}}}`

func group(instances string) string {
	return `{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachinePool, metadata: {name: web, ` + editedAtNoon + `},
spec: {providerIDList: [` + instances + `]}, status: {}}`
}

func upgraded(condition string) string {
	return textedit.First(hostedCluster, "status: {}", `spec: {release: {image: "ocp:4.19"}}, status: {version: {desired: {image: "ocp@sha256:0"}}, conditions: [`+condition+`]}`)
}

// stageAt traces the first of the objects, some time after noon.
func stageAt(t *testing.T, tracer *Tracer, after time.Duration, texts ...string) Stage {
	t.Helper()
	var all []*model.Object
	for _, text := range texts {
		all = append(all, object(t, text))
	}
	in := Input{Snapshot: model.NewBuilder().Snapshot().With(all...), Now: noon.Add(after), Pools: []Pool{{Object: all[0], Cluster: "shop"}}}
	in.Fetch = func(context.Context, []model.Reference, map[model.GroupKind]string) (*model.Snapshot, error) {
		return in.Snapshot, nil
	}
	got, err := tracer.Trace(t.Context(), in)
	require.NoError(t, err)
	return got.Pools[all[0].Reference()].Stage
}

func TestTheOperatorsTimeBeginsWhenItHasSeenTheEdit(t *testing.T) {
	observed := func(generation string) string {
		return textedit.First(hostedCluster, "status: {}", "status: {conditions: [{type: ReconciliationSucceeded, observedGeneration: "+generation+"}]}")
	}
	var tracer Tracer
	assert.Equal(t, Unseen, stageAt(t, &tracer, 0, nodePool, observed("1")))
	assert.Equal(t, Unseen, stageAt(t, &tracer, time.Minute, nodePool, observed("1")))
	assert.Equal(t, Unseen, stageAt(t, &tracer, time.Minute+time.Second, nodePool, observed("2")))
	assert.Equal(t, Arrived, stageAt(t, &tracer, time.Minute+operatorGracePeriod, nodePool, observed("2")))
}

func TestARefreshThatStopsHalfway(t *testing.T) {
	var tracer Tracer
	assert.Equal(t, Unseen, stageAt(t, &tracer, 0, machinePool, group("a, b")))
	assert.Equal(t, Underway, stageAt(t, &tracer, time.Minute, machinePool, group("b, c")))
	assert.Equal(t, Underway, stageAt(t, &tracer, InstanceTimeout, machinePool, group("b, c")))
	assert.Equal(t, Arrived, stageAt(t, &tracer, time.Minute+InstanceTimeout, machinePool, group("b, c")))
}

func TestARefreshThatBeganBeforeTheFirstReading(t *testing.T) {
	listedAt := func(clock, instances string) string {
		provider := `managedFields: [{manager: provider, fieldsV1: {"f:spec": {"f:providerIDList": {}}}, time: "2026-09-20T` + clock + `:00Z"}, `
		return textedit.First(group(instances), "managedFields: [", provider)
	}
	var tracer Tracer
	assert.Equal(t, Underway, stageAt(t, &tracer, 3*time.Minute, machinePool, listedAt("12:01", "d, b, c")))
	assert.Equal(t, Underway, stageAt(t, &tracer, 4*time.Minute, machinePool, listedAt("12:04", "d, e, c")))
	assert.Equal(t, Underway, stageAt(t, &tracer, 7*time.Minute, machinePool, listedAt("12:07", "d, e, f")))
	assert.Equal(t, Underway, stageAt(t, &tracer, 12*time.Minute, machinePool, listedAt("12:07", "d, e, f")), "d may be old")
	assert.Equal(t, Arrived, stageAt(t, &tracer, 13*time.Minute, machinePool, listedAt("12:07", "d, e, f")))

	assert.Equal(t, Arrived, stageAt(t, &Tracer{}, 3*time.Minute, machinePool, listedAt("11:00", "a, b")), "the edit replaced nothing")
	assert.Equal(t, Arrived, stageAt(t, &Tracer{}, 3*time.Hour, machinePool, listedAt("14:59", "a, b")), "an autoscaler, hours later")
}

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
		"a reason of a newer release":                   {[]string{deployment, strings.Replace(topology, `"True"`, `"False", reason: SomethingNew`, 1), external}, Underway, Underway},
		"another pool is deferred":                      {[]string{deployment, strings.Replace(topology, `"True"`, `"False", reason: MachineDeploymentsUpgradeDeferred`, 1), external}, Unseen, Arrived},
		"a HostedCluster":                               {[]string{nodePool, hostedCluster}, Unseen, Arrived},
		"a control plane upgrade":                       {[]string{nodePool, strings.Replace(hostedCluster, "status: {}", "status: {version: {history: [{state: Partial}, {state: Completed}]}}", 1)}, Underway, Underway},
		"a ConfigMap":                                   {[]string{nodePool, `{apiVersion: v1, kind: ConfigMap, metadata: {name: kubelet, ` + strings.Replace(editedAtNoon, "generation: 2, ", "", 1) + `}}`}, Unseen, Arrived},
		"a server whose clock is ahead":                 {[]string{nodePool, strings.Replace(hostedCluster, "T12:", "T13:", 1)}, Unseen, Arrived},
		"a release that the operator blocks":            {[]string{nodePool, upgraded(`{type: Progressing, status: "False", reason: Blocked}`)}, Failed, Failed},
		"a release that has yet to begin":               {[]string{nodePool, upgraded(`{type: Progressing, status: "True"}`)}, Underway, Underway},
		"a tag that the status has as a digest":         {[]string{nodePool, upgraded(`{type: Progressing, status: "False", reason: AsExpected}`)}, Unseen, Arrived},
		"an error from before the edit":                 {[]string{nodePool, upgraded(`{type: ReconciliationSucceeded, status: "False", lastTransitionTime: "2026-09-19T12:00:00Z"}`)}, Unseen, Arrived},
		"an instance group":                             {[]string{machinePool, group("a, b")}, Unseen, Arrived},
		"an instance group that reports its generation": {[]string{machinePool, strings.Replace(group("a"), "status: {}", "status: {observedGeneration: 2}", 1)}, Arrived, Arrived},
		"an old edit":                                   {[]string{nodePool, strings.Replace(hostedCluster, "T12:", "T11:", 1)}, Arrived, Arrived},
	} {
		var tracer Tracer
		assert.Equal(t, c.first, stageAt(t, &tracer, 0, c.objects...), name)
		assert.Equal(t, c.later, stageAt(t, &tracer, 2*time.Minute, c.objects...), "%s, later", name)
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
		desired := poolspec.DecodeObject(object(t, "spec: "+textedit.First(same, c.from, c.to)))
		assert.Equal(t, c.want, objectPair{live, desired}.firstDifference(nameReplacer(map[string]string{"web-x7f2k": "web"})), "%+v", c)
	}
}
