package controllers

import (
	"flag"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	controlplanev1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
)

var rollouts = flag.Int("rollouts", 1, "how many random rollouts are explained step by step")

// inLife is how many of them a cluster goes through: to make one takes as long.
const inLife = 5

// rolling edits replace machines.
var rolling = []edit{
	{"MachineDeployment/shop-md-0", "spec.template.spec.infrastructureRef.name", texts("shop-md-1", "shop-md-2", "shop-md-3")},
	{"MachineDeployment/shop-md-0", "spec.template.spec.bootstrap.configRef.name", texts("shop-md-0", "shop-md-9")},
	{"MachineDeployment/shop-md-0", "spec.template.spec.version", texts("v1.32.0", "v1.32.1")},
	{"MachineDeployment/shop-md-0", "spec.template.spec.failureDomain", []any{"a", "b", nil}},
	{"KubeadmControlPlane/shop-cp", "spec.version", texts("v1.32.1", "v1.32.4", "v1.32.5")},
	{"KubeadmControlPlane/shop-cp", "spec.machineTemplate.spec.infrastructureRef.name", texts("shop-cp-1", "shop-cp-2")},
	{"KubeadmControlPlane/shop-cp", "spec.kubeadmConfigSpec.preKubeadmCommands", []any{texts("echo one"), texts("echo two"), nil}},
	{"KubeadmControlPlane/shop-cp", "spec.rollout.after", []any{"2026-01-01T00:00:00Z", nil}},
}

// journey is a cluster that rolls again and again.
type journey struct {
	*world
	*rand.Rand
	// objects are what is wanted now.
	objects []*unstructured.Unstructured
	// steps are those that were compared, begun the rollouts in them.
	steps, begun *atomic.Int64
	rolls        map[string]bool
}

// testRollouts explains every step of random rollouts, just before the controllers
// write into conditions what they find.
func (p *plane) testRollouts(t *testing.T) {
	var steps, begun atomic.Int64
	t.Cleanup(func() { t.Log(steps.Load(), "steps of", begun.Load(), "rollouts") })
	for i := 0; i < *rollouts; i += inLife {
		number := *seed + uint64(i)
		t.Run(strconv.FormatUint(number, 10), func(t *testing.T) {
			t.Parallel()
			j := &journey{Rand: rand.New(rand.NewPCG(number, 2)), steps: &steps, begun: &begun, rolls: map[string]bool{}}
			j.objects = complete(decode(t, []byte(shop(t))))
			for _, o := range j.objects {
				counts(o, func(_ string, fields map[string]any) { fields["replicas"] = int64(1 + 2*j.IntN(2)) })
			}
			j.world = p.world(t, clusterOf(t, j.objects))
			require.NoError(t, j.apply(t.Context(), j.objects))
			j.settle(t)
			for range min(inLife, *rollouts-i) {
				j.roll(t)
			}
			j.follow(t, 300)
		})
	}
}

// roll begins a rollout, and disturbs it before it has ended.
func (j *journey) roll(t *testing.T) {
	t.Helper()
	before := j.objects
	j.want(t, j.drawn(t, rolling))
	j.follow(t, 1+j.IntN(8))
	cluster := j.objects
	switch j.IntN(5) {
	case 0:
		j.want(t, before)
	case 1:
		j.want(t, j.drawn(t, plainEdits))
	case 2:
		j.want(t, j.drawn(t, []edit{{"Cluster/shop", "spec.paused", []any{true}}}))
		defer func() { j.want(t, cluster) }()
	case 3:
		t.Log("machines fail")
		j.broken = "no host has room for the machine"
		defer func() { j.broken = "" }()
	}
	j.follow(t, 1+j.IntN(8))
}

// drawn are the objects with a random edit that changes something.
func (j *journey) drawn(t *testing.T, edits []edit) []*unstructured.Unstructured {
	for {
		if edited, where := draw(j.Rand, edits, j.objects); !reflect.DeepEqual(edited, j.objects) {
			t.Log("step", j.steps.Load(), where)
			return complete(edited)
		}
	}
}

// want applies objects, unless a webhook refuses them.
func (j *journey) want(t *testing.T, objects []*unstructured.Unstructured) {
	t.Helper()
	if err := j.apply(t.Context(), objects); err != nil {
		t.Log("refused:", err)
		require.NoError(t, j.apply(t.Context(), j.objects))
		return
	}
	j.objects = objects
}

// follow compares for a number of steps, or until nothing moves any more.
func (j *journey) follow(t *testing.T, most int) {
	t.Helper()
	for busy := true; busy && most > 0; most-- {
		busy = j.prepare(t)
		said := j.explain(t, time.Now())
		busy = j.decide(t) || busy
		step := j.steps.Add(1)
		for _, pool := range said.Pools {
			j.agree(t, step, pool)
		}
	}
}

// owner is a control plane or MachineDeployment.
type owner interface {
	client.Object
	conditions.Getter
}

// judged reports whether the controllers have compared all machines with what is wanted
// now. They have not in their first pass after a pause, and overlook new workers.
func (j *journey) judged(t *testing.T, o owner) bool {
	t.Helper()
	c := conditions.Get(o, clusterv1.MachinesUpToDateCondition)
	if c == nil || c.Status == metav1.ConditionUnknown || c.ObservedGeneration != o.GetGeneration() {
		return false
	}
	return conditions.IsTrue(o, clusterv1.RollingOutCondition) || !slices.ContainsFunc(j.list(t.Context(), &clusterv1.MachineList{}), func(m client.Object) bool {
		return m.GetLabels()[clusterv1.MachineDeploymentNameLabel] == o.GetName() && !conditions.Has(m.(*clusterv1.Machine), clusterv1.MachineUpToDateCondition)
	})
}

// agree holds an explanation against the conditions that the controllers wrote next.
func (j *journey) agree(t *testing.T, step int64, pool pools.Explanation) {
	t.Helper()
	var o owner = &clusterv1.MachineDeployment{}
	if pool.Kind == "KubeadmControlPlane" {
		o = &controlplanev1.KubeadmControlPlane{}
	}
	require.NoError(t, j.plane.client.Get(t.Context(), client.ObjectKey{Namespace: j.namespace, Name: pool.Name}, o))
	is := func(condition string) bool { return conditions.IsTrue(o, condition) }
	found := map[string]bool{"paused": is(clusterv1.PausedCondition)}
	said := map[string]bool{"paused": pool.State == pools.Paused}
	if !found["paused"] && j.judged(t, o) {
		old := pool.Rollout.Old != nil && *pool.Rollout.Old > 0
		found["rolls"], said["rolls"] = is(clusterv1.RollingOutCondition), old
		found["up to date"], said["up to date"] = is(clusterv1.MachinesUpToDateCondition), pool.Rollout.Old != nil && !old
		if is(clusterv1.ScalingUpCondition) || is(clusterv1.ScalingDownCondition) {
			found["settled"], said["settled"] = false, pool.State == pools.Settled
		}
		if found["rolls"] && !j.rolls[pool.Name] {
			j.begun.Add(1)
		}
		j.rolls[pool.Name] = found["rolls"]
	}
	if !assert.Equal(t, found, said, "step %d: the controllers and explain differ", step) {
		t.Logf("%s %s, why %v, blocked by %v; conditions %v", pool.Name, pool.State, pool.Why, pool.BlockedBy, o.GetConditions())
	}
}
