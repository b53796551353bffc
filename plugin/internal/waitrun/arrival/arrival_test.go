package arrival

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// The tests in plugin/e2e/livetest follow whole changes. These cover the comparison of
// fields, and the limits of time.

func object(t *testing.T, text string) *model.Object {
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &node))
	return model.NewObject(node.Content[0], model.Origin{})
}

func TestFieldStates(t *testing.T) {
	for name, c := range map[string]struct {
		old, new, live string
		// applied is what the delivery tool owns of the live spec.
		applied string
		want    fieldState
	}{
		"the old value":                   {"a: 1", "a: 2", "a: 1", "f:a: {}", hasOldValue},
		"the new value":                   {"a: 1", "a: 2", "a: 2, b: default", "f:a: {}", hasNewValue},
		"a third value":                   {"a: 1", "a: 2", "a: 3", "f:a: {}", hasThirdValue},
		"a version that a webhook spells": {"a: 1.31.1", "a: 1.31.2", "a: v1.31.1", "f:a: {}", hasOldValue},
		"a duration that Go spells":       {"a: 10m", "a: 20m", "a: 10m0s", "f:a: {}", hasOldValue},
		"a quantity":                      {"a: 2048Mi", "a: 4096Mi", "a: 4Gi", "f:a: {}", hasNewValue},
		"versions that look like numbers": {`a: "1.3"`, `a: "1.30"`, `a: "1.3"`, "f:a: {}", hasOldValue},
		"an added field is absent":        {"b: 1", "b: 1, a: 0", "b: 1", "f:b: {}", hasOldValue},
		"it has its default":              {"b: 1", "b: 1, a: 2", "b: 1, a: 7", "f:b: {}", hasOldValue},
		"it has a later value":            {"b: 1", "b: 1, a: 2", "b: 1, a: 7", "f:a: {}", hasThirdValue},
		"a removed field is still there":  {"b: 1, a: 2", "b: 1", "b: 1, a: 2", "f:a: {}", hasOldValue},
		"it has an earlier value":         {"b: 1, a: 2", "b: 1", "b: 1, a: 7", "f:a: {}", hasThirdValue},
		"it has its default again":        {"b: 1, a: 2", "b: 1", "b: 1, a: 7", "f:b: {}", hasNewValue},
		"either, in an atomic list":       {"v: [{name: a, b: 2}]", "v: [{name: a}]", "v: [{name: a, b: 7}]", "f:v: {}", maybeDefault},
		"it is gone":                      {"b: 1, a: 2", "b: 1", "b: 1", "f:b: {}", hasNewValue},
		"it was equal to its default":     {"b: 1, a: 2", "b: 1", "b: 1, a: 2", "f:b: {}", hasNewValue},
		"a variable has its default": {
			"v: [{name: a, value: 1}]", "v: [{name: a, value: 1}, {name: b, value: 2}]", "v: [{name: b, value: 7}, {name: a, value: 1}]",
			`f:v: {'k:{"name":"a"}': {f:value: {}}}`, hasOldValue,
		},
		"the same in an atomic list":    {"v: [{name: a}]", "v: [{name: a}, {name: b, value: 2}]", "v: [{name: a}, {name: b, value: 7}]", "f:v: {}", hasOldValue},
		"an entry beside a default":     {"v: [{name: a, value: 1}]", "v: [{name: a, value: 2}]", "v: [{name: b}, {name: a, value: 2}]", "f:v: {}", hasNewValue},
		"a removed entry":               {"v: [{name: a}, {name: b}]", "v: [{name: a}]", "v: [{name: a}, {name: b}]", "f:v: {}", hasOldValue},
		"entries in another order":      {"v: [{name: a}, {name: b}]", "v: [{name: b}, {name: a}]", "v: [{name: a}, {name: b}]", "f:v: {}", hasOldValue},
		"a shorter list":                {"v: [a, b]", "v: [a]", "v: [a, b]", "f:v: {}", hasOldValue},
		"a list that a controller grew": {"v: [a]", "v: [b]", "v: [a, own]", "f:v: {}", hasOldValue},
		"an entry that loses a field":   {"v: [{a: 1, b: 2}]", "v: [{a: 1}]", "v: [{a: 1, b: 2}]", "f:v: {}", hasOldValue},
	} {
		live := object(t, `{apiVersion: v1, metadata: {managedFields: [{manager: flux, operation: Apply, apiVersion: v1, fieldsV1: {f:spec: {`+c.applied+`}}}]}, spec: {`+c.live+`}}`)
		fields := changedFields(object(t, "spec: {"+c.old+"}"), object(t, "spec: {"+c.new+"}"))
		require.NotEmpty(t, fields, name)
		var states []fieldState
		for _, f := range (&edit{fields: fields}).observe(live).fields {
			states = append(states, f.state)
		}
		assert.Contains(t, states, c.want, name)
		assert.Subset(t, []fieldState{c.want, hasNewValue}, states, name)
	}
}

func TestFieldsThatCount(t *testing.T) {
	deployment := func(version, annotations, spec string) *model.Object {
		return object(t, `{apiVersion: cluster.x-k8s.io/`+version+`, kind: MachineDeployment, metadata: {name: web, annotations: {`+annotations+`}}, spec: {`+spec+`}}`)
	}
	const scaled = `cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "5"`
	for name, c := range map[string]struct {
		old, new *model.Object
		want     []string
	}{
		"a size":             {deployment("v1beta2", "", "replicas: 1"), deployment("v1beta2", "note: a", "replicas: 2"), []string{"spec.replicas"}},
		"an autoscaled size": {deployment("v1beta2", scaled, "replicas: 1"), deployment("v1beta2", scaled, "replicas: 2"), nil},
		"a ciphertext":       {deployment("v1beta2", "", `clusterName: "ENC[a]"`), deployment("v1beta2", "", `clusterName: "ENC[b]"`), nil},
		"the end of a pause": {deployment("v1beta2", `cluster.x-k8s.io/paused: ""`, ""), deployment("v1beta2", "", ""), []string{`metadata.annotations["cluster.x-k8s.io/paused"]`}},
		"a new API version": {
			deployment("v1beta1", "", "strategy: {type: OnDelete}, template: {spec: {nodeDrainTimeout: 1m}}"),
			deployment("v1beta2", "", "rollout: {strategy: {type: OnDelete}}, template: {spec: {deletion: {nodeDrainTimeoutSeconds: 90}}}"),
			[]string{"spec.template.spec.deletion.nodeDrainTimeoutSeconds"},
		},
	} {
		o := &apply.Outcome{Entry: &target.Entry{Reference: c.new.Reference()}, Action: apply.Update, Old: []*model.Object{c.old}, Desired: []*model.Object{c.new}}
		var got []string
		if e, _ := newEdit(o, crd.NewCatalog(nil)); e != nil {
			for _, f := range e.fields {
				got = append(got, f.path.String())
			}
		}
		assert.Equal(t, c.want, got, name)
	}
}

func TestAHiddenChangeToWhichNoPoolReacts(t *testing.T) {
	pool := object(t, `{apiVersion: hypershift.openshift.io/v1beta1, kind: NodePool, metadata: {name: web, namespace: prod}}`)
	f := NewFollower(&Plan{Pools: []*Pool{{Definition: pool.Reference(), Kind: pool.Kind, arrivalUnobservable: true}}}, History{})
	in := Input{Snapshot: model.NewBuilder().Snapshot().With(pool), Now: time.Unix(0, 0), Pools: []propagation.Pool{{Object: pool}}}
	in.Fetch = func(context.Context, []model.Reference, map[model.GroupKind]string) (*model.Snapshot, error) {
		return model.NewBuilder().Snapshot(), nil
	}
	var got Result
	for _, want := range []propagation.Stage{propagation.Unseen, propagation.Unseen, propagation.Arrived} {
		var err error
		got, err = f.Follow(t.Context(), in)
		require.NoError(t, err)
		assert.Equal(t, want, got.Pools[pool.Reference()].Delay.Stage)
		in.Now = in.Now.Add(3 * time.Minute)
	}
	require.Len(t, got.Notes, 1)
	assert.Contains(t, got.Notes[0], "did not react within 5m0s")
}
