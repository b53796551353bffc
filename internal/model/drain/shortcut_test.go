package drain

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

func randomSpread(random *rand.Rand, key string) corev1.TopologySpreadConstraint {
	policies := []corev1.NodeInclusionPolicy{corev1.NodeInclusionPolicyHonor, corev1.NodeInclusionPolicyIgnore}
	return corev1.TopologySpreadConstraint{
		TopologyKey:        key,
		MaxSkew:            int32(1 + random.IntN(2)),
		MinDomains:         new(int32(1 + random.IntN(4))),
		WhenUnsatisfiable:  corev1.DoNotSchedule,
		LabelSelector:      selectsDB(),
		NodeTaintsPolicy:   &policies[random.IntN(2)],
		NodeAffinityPolicy: &policies[random.IntN(2)],
	}
}

// randomSpreadChange has enough Nodes in each zone that the shortcut often applies, and often just fails to.
func randomSpreadChange(seed int) *forecast {
	random := rand.New(rand.NewPCG(uint64(seed), 1))
	places := []string{"a1 a2", "a1 a2 a3", "a1 a1 a1 b1", "a1 a2 a3 a1 a2 a3"}[random.IntN(4)]
	s := newScene(places, 1)
	s.budget.Status.DisruptionsAllowed = 1

	for i := range random.IntN(30) {
		name := fmt.Sprint("n", i)
		labels := map[string]string{corev1.LabelHostname: name, "pool": "a", "rack": fmt.Sprint(random.IntN(2))}
		if random.IntN(10) > 0 {
			labels[corev1.LabelTopologyZone] = fmt.Sprint(1 + random.IntN(3))
		}
		n := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: labels}}
		n.Spec.Unschedulable = random.IntN(10) == 0
		s.nodes = append(s.nodes, n)
	}

	keys := [][]string{{corev1.LabelTopologyZone}, {corev1.LabelHostname}, {corev1.LabelTopologyZone, corev1.LabelHostname}, {corev1.LabelTopologyZone, "rack"}}
	for _, key := range keys[random.IntN(len(keys))] {
		constraint := randomSpread(random, key)
		eachPod(func(p *corev1.Pod) {
			p.Spec.TopologySpreadConstraints = append(p.Spec.TopologySpreadConstraints, constraint)
		})(s)
	}
	for _, e := range []edit{repelling, onPool, volumes("zone", "1"), adding(Addition{Count: 1, Edit: NodeEdit{Zones: []string{"5"}}})} {
		if random.IntN(5) == 0 {
			e(s)
		}
	}

	c := s.cluster()
	change := Change{Additions: s.additions}
	middle := random.IntN(len(c.Nodes)-1) + 1
	for _, nodes := range [][]*workloadcluster.Node{c.Nodes[:middle], c.Nodes[middle:]} {
		plans := []Plan{
			{Surge: 1},
			{Surge: random.IntN(2), Unavailable: random.IntN(3), Growth: random.IntN(4) - 2},
			{Surge: 1, Edit: NodeEdit{Zones: []string{"1", "4"}}},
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

func TestShortcutHidesNoStallOfASpread(t *testing.T) {
	taken, stalled := 0, 0
	for seed := range 1500 {
		f := randomSpreadChange(seed)
		b := f.cluster.Budgets[0]
		var slow placement
		shortcut.Without(func() { slow = f.simulatePlacement(b) })
		stalled += min(1, len(slow.stalls))

		if f.newBudgetWorkload(b).cannotStall() {
			taken++
			require.Equal(t, slow, f.simulatePlacement(b), "seed %d", seed)
		}
	}
	assert.Greater(t, taken, 200)
	assert.Greater(t, stalled, 100)
}
