package drain

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

var (
	fourEach   = strings.Repeat("a1 a2 a3 ", 4)
	attracting = eachPod(func(p *corev1.Pod) {
		terms := []corev1.PodAffinityTerm{{LabelSelector: selectsDB(), TopologyKey: corev1.LabelHostname}}
		p.Spec.Affinity = &corev1.Affinity{PodAffinity: &corev1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: terms}}
	})
)

func adding(a Addition) edit { return func(s *scene) { s.additions = append(s.additions, a) } }

func replacedBy(e NodeEdit) edit { return func(s *scene) { s.plan.Edit = e } }

func newTaint(key string) edit {
	return replacedBy(NodeEdit{Taints: []corev1.Taint{{Key: key, Effect: corev1.TaintEffectNoSchedule}}})
}

func retired(s *scene) {
	for _, n := range s.nodes {
		n.Spec.Taints = []corev1.Taint{{Key: "retired", Effect: corev1.TaintEffectNoSchedule}}
	}
}

func hostSpread(taints corev1.NodeInclusionPolicy) edit {
	return eachPod(func(p *corev1.Pod) {
		p.Spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{
			MaxSkew: 1, TopologyKey: corev1.LabelHostname, WhenUnsatisfiable: corev1.DoNotSchedule, LabelSelector: selectsDB(), NodeTaintsPolicy: &taints,
		}}
	})
}

// avoidedOn adds a pod of another namespace with an anti-affinity to the workload.
func avoidedOn(nodeName string) edit {
	terms := []corev1.PodAffinityTerm{{LabelSelector: selectsDB(), TopologyKey: corev1.LabelHostname, NamespaceSelector: &metav1.LabelSelector{}}}
	p := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "other", Name: "loner"}}
	p.Spec.NodeName = nodeName
	p.Spec.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: terms}}
	return with(p)
}

// readAfter counts from the deletion of the pods.
func readAfter(wait time.Duration) edit {
	return func(s *scene) {
		firstNode(corev1.ConditionTrue)(s)
		s.nodes[0].Status.Conditions[0].LastHeartbeatTime.Time = s.pods[0].DeletionTimestamp.Add(wait)
	}
}

// randomChange has one budget, and a plan for each of two pools.
func randomChange(seed int) *forecast {
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	places := strings.Fields([]string{"a1 a2", "a1 a2 a3", "a1 a2 a3 b1", "a1 a1 b1", "a2 a2 a3"}[random.IntN(5)])
	s := newScene(strings.Join(places, " "), int32(1+random.IntN(len(places)-1)))
	for i := range random.IntN(6) {
		n := s.nodes[3].DeepCopy()
		n.Name = fmt.Sprint("b", i+2)
		n.Labels[corev1.LabelHostname] = n.Name
		s.nodes = append(s.nodes, n)
	}
	for _, e := range []edit{repelling, onPool, volumes("zone", "1", "2"), hostSpread(corev1.NodeInclusionPolicyIgnore), adding(Addition{Count: 1})} {
		if random.IntN(3) == 0 {
			e(s)
		}
	}

	c := s.cluster()
	change := Change{Additions: s.additions}
	for _, nodes := range [][]*workloadcluster.Node{c.Nodes[:3], c.Nodes[3:]} {
		plans := []Plan{
			{Surge: random.IntN(3), Unavailable: random.IntN(3), Growth: random.IntN(4) - 2},
			{Surge: 1, Edit: NodeEdit{Zones: []string{"4"}, AbsentLabels: []string{"pool"}}},
			{Outcome: Updated, Unavailable: random.IntN(4)},
			{Outcome: Removed, KeptNodes: random.IntN(len(nodes) + 1)},
		}
		plan := plans[random.IntN(len(plans))]
		plan.Nodes = nodes
		change.Plans = append(change.Plans, plan)
	}

	f := newForecast(c, change)
	for _, p := range c.Pods {
		f.evictedBy[p] = f.nodes.byName[p.NodeName].plan
	}
	return f
}

func TestShortcutHidesNoStall(t *testing.T) {
	taken := 0
	for seed := range 1500 {
		f := randomChange(seed)
		if b := f.cluster.Budgets[0]; f.newBudgetWorkload(b).cannotStall() {
			taken++
			shortcut.Without(func() { require.Empty(t, f.simulatePlacement(b).stalls, "seed %d", seed) })
		}
	}
	assert.Greater(t, taken, 100)
}

func TestNoOrderFinishesAfterAnError(t *testing.T) {
	proven := 0
	for seed := range 1500 {
		f := randomChange(seed)
		w := f.newBudgetWorkload(f.cluster.Budgets[0])
		if max(w.minPodsLostWith(&f.change.Plans[0]), w.minPodsLostWith(&f.change.Plans[1])) <= maxDisruptions(w.budget) {
			continue
		}

		proven++
		for order := range 50 {
			require.NotEmpty(t, w.newSimulation(drainOrder(order)).runUntilStalled(), "seed %d, order %d", seed, order)
		}
	}
	assert.Greater(t, proven, 100)
}
