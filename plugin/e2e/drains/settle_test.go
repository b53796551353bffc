package drains

import (
	"slices"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// settle runs the kubelet until the controllers have nothing left to do.
func (c *cluster) settle() {
	nodes := c.listNodes()
	for _, a := range c.apps {
		c.await(a.name, func() bool {
			if c.advance(a, nodes) {
				return true
			}
			c.resyncOverlapping(a)
			return false
		})
	}
}

// await polls ever more slowly, to leave the CPU to the servers. Its deadline fails the test, and decides no outcome.
func (c *cluster) await(what string, done func() bool) {
	// A budget can remember an evicted pod for two minutes.
	deadline := time.Now().Add(8 * time.Minute)
	for pause := 50 * time.Millisecond; !done(); pause = min(time.Second, pause*3/2) {
		require.True(c.t, time.Now().Before(deadline), "%s does not settle in %+v:\n%s", what, c.scenario, lazyDump{c})
		time.Sleep(pause)
	}
}

// resyncOverlapping is needed because a pod's event updates only one of its budgets. The
// other would wait hours for the controller's resync.
func (c *cluster) resyncOverlapping(a app) {
	if len(a.budgets) < 2 {
		return
	}

	for i := range a.budgets {
		budget := &policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Namespace: c.name, Name: a.budgetName(i)}}
		touch := mergePatch(`{"metadata": {"annotations": {"resync": "%d"}}}`, time.Now().UnixNano())
		require.NoError(c.t, c.api.Patch(c.t.Context(), budget, touch))
	}
}

// lazyDump reads the cluster only if a message is printed.
type lazyDump struct{ cluster *cluster }

func (l lazyDump) String() string { return string(l.cluster.dump()) }

// advance takes one step for an app, and reports whether it was at rest.
func (c *cluster) advance(a app, nodes []corev1.Node) bool {
	if !c.evictionsSeen(a) {
		return false
	}

	pods := c.pods(client.MatchingLabels{"app": a.name})
	alive, ready := countPods(pods)
	complete := alive >= c.wantedPods(a, nodes) && !slices.ContainsFunc(pods, awaitsScheduler)
	if a.kind == "Deployment" && !complete {
		return false // the replacement is scheduled within the grace period of the old pod
	}
	if c.syncPods(a, pods, nodes) {
		return false
	}
	return complete && c.budgetsCurrent(a, alive, ready)
}

func awaitsScheduler(pod corev1.Pod) bool {
	for _, condition := range pod.Status.Conditions {
		if condition.Reason == corev1.PodReasonUnschedulable {
			return false
		}
	}
	return pod.Spec.NodeName == ""
}

func countPods(pods []corev1.Pod) (alive, ready int) {
	for _, pod := range pods {
		if pod.DeletionTimestamp != nil {
			continue
		}

		alive++
		for _, condition := range pod.Status.Conditions {
			if condition.Type == corev1.PodReady && condition.Status == corev1.ConditionTrue {
				ready++
			}
		}
	}
	return alive, ready
}

func (c *cluster) wantedPods(a app, nodes []corev1.Node) int {
	switch a.kind {
	case "DaemonSet":
		wanted := 0
		for _, node := range nodes {
			if a.tier == "" || a.tier == node.Labels["tier"] {
				wanted++
			}
		}
		return wanted
	case "Pod", "Job":
		if c.rolling {
			return 0
		}
	}
	return a.replicas
}

func (c *cluster) budgetStatus(a app, index int) policyv1.PodDisruptionBudgetStatus {
	var budget policyv1.PodDisruptionBudget
	require.NoError(c.t, c.api.Get(c.t.Context(), client.ObjectKey{Namespace: c.name, Name: a.budgetName(index)}, &budget))
	return budget.Status
}

// evictionsSeen stands in for the grace period. Without it, a budget takes the new pod of
// a StatefulSet for the evicted one of the same name.
func (c *cluster) evictionsSeen(a app) bool {
	for i := range a.budgets {
		if len(c.budgetStatus(a, i).DisruptedPods) > 0 {
			return false
		}
	}
	return true
}

func (c *cluster) budgetsCurrent(a app, alive, ready int) bool {
	for i, limit := range a.budgets {
		status := c.budgetStatus(a, i)
		condition := meta.FindStatusCondition(status.Conditions, policyv1.DisruptionAllowedCondition)
		if condition == nil {
			return false
		}

		failed := condition.Reason == policyv1.SyncFailedReason
		shouldFail := alive > 0 && a.failsBudget(limit)
		switch {
		case failed != shouldFail:
			return false
		case failed:
		case int(status.CurrentHealthy) != ready:
			return false
		case a.kind != "Pod" && int(status.ExpectedPods) < alive:
			return false
		}
	}
	return true
}
