package drains

import (
	"context"
	"fmt"
	"slices"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/core/reconcilers/machine/drain"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

type outcome string

const (
	finished outcome = "finished"
	hung     outcome = "hung"
)

// drainPasses is twice the pods of the largest app. If that many passes evict pods and empty no Node, the pods return.
const drainPasses = 14

// rollout is the progress of one MachineDeployment.
type rollout struct {
	target pool
	// current counts the Nodes that are up to date.
	current  int
	outdated []string
	draining []string
}

// roll takes all pools to their new state at once.
func (c *cluster) roll() outcome {
	c.rolling = true
	rollouts := c.startRollouts()
	for passes := 0; passes < drainPasses; passes++ {
		draining := c.reconcile(rollouts)
		if len(draining) == 0 {
			return finished
		}

		before := c.placedPods()
		if c.drainAll(rollouts) {
			passes = 0
			continue
		}

		c.settle()
		if !slices.Equal(before, c.placedPods()) {
			continue
		}
		c.retryPendingPods(draining[0])
		if slices.Equal(before, c.placedPods()) {
			return hung
		}
	}
	return hung
}

func (c *cluster) startRollouts() []*rollout {
	var rollouts []*rollout
	for i, target := range c.after {
		nodes := slices.Clone(c.nodes[target.name])
		c.random.Shuffle(len(nodes), func(a, b int) { nodes[a], nodes[b] = nodes[b], nodes[a] })

		r := &rollout{target: target, outdated: nodes}
		if i < len(c.before) && c.before[i].template == target.template {
			r.current = min(len(nodes), target.size)
			r.outdated = nodes[r.current:]
		}
		rollouts = append(rollouts, r)
	}
	return rollouts
}

// reconcile creates and cordons the Nodes that maxSurge and maxUnavailable allow, and returns those that drain.
func (c *cluster) reconcile(rollouts []*rollout) (draining []string) {
	for _, r := range rollouts {
		size := r.target.size
		for r.current < size && r.current+len(r.outdated)+len(r.draining) < size+r.target.surge {
			c.addNode(r.target)
			r.current++
		}
	}
	c.settle()

	for _, r := range rollouts {
		for len(r.outdated) > 0 && r.current+len(r.outdated) > r.target.size-r.target.unavailable() {
			c.cordon(r.outdated[0])
			r.draining = append(r.draining, r.outdated[0])
			r.outdated = r.outdated[1:]
		}
		draining = append(draining, r.draining...)
	}
	return draining
}

// cordon also sets the taint, as the node lifecycle controller would.
func (c *cluster) cordon(name string) {
	var node corev1.Node
	require.NoError(c.t, c.api.Get(c.t.Context(), client.ObjectKey{Name: name}, &node))
	node.Spec.Unschedulable = true
	node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule})
	require.NoError(c.t, c.api.Update(c.t.Context(), &node))
}

// drainAll makes one pass over the cordoned Nodes, and reports whether any was empty.
func (c *cluster) drainAll(rollouts []*rollout) (deleted bool) {
	for _, r := range rollouts {
		var remaining []string
		for _, name := range r.draining {
			if c.drain(name) {
				require.NoError(c.t, c.api.Delete(c.t.Context(), nodeNamed(name)))
				deleted = true
			} else {
				remaining = append(remaining, name)
			}
		}
		r.draining = remaining
	}
	return deleted
}

func nodeNamed(name string) *corev1.Node {
	return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}}
}

func (c *cluster) drain(node string) (completed bool) {
	ctx := c.t.Context()
	helper := drain.Helper{Client: noDrainRules{}, RemoteClient: c.api, GracePeriodSeconds: -1}
	pods, err := helper.GetPodsForEviction(ctx, &clusterv1.Cluster{}, &clusterv1.Machine{}, node)
	require.NoError(c.t, err)
	return helper.EvictPods(ctx, pods).DrainCompleted()
}

// placedPods changes with every eviction, and with every pod that starts.
func (c *cluster) placedPods() []string {
	var placed []string
	for _, pod := range c.pods(client.HasLabels{"app"}) {
		if pod.Spec.NodeName != "" {
			placed = append(placed, fmt.Sprint(pod.UID, pod.Status.Phase))
		}
	}
	return placed
}

// retryPendingPods gets the scheduler's verdict on the cluster as it is now. A Pending pod does
// not show how old its verdict is, so it is deleted, and its controller makes another.
func (c *cluster) retryPendingPods(node string) {
	c.awaitScheduler(node)
	for _, a := range c.apps {
		if a.kind != "Deployment" && a.kind != "StatefulSet" {
			continue
		}
		for _, pod := range c.pods(client.MatchingLabels{"app": a.name}) {
			if pod.Spec.NodeName == "" {
				c.remove(&pod)
			}
		}
	}
	c.settle()
}

// awaitScheduler returns once the scheduler has seen a new label, and so all earlier changes of Nodes.
func (c *cluster) awaitScheduler(node string) {
	c.probes++
	name := fmt.Sprint(c.name, "-probe", c.probes)
	require.NoError(c.t, c.api.Patch(c.t.Context(), nodeNamed(node), mergePatch(`{"metadata": {"labels": {"probe": %q}}}`, name)))
	c.create(fmt.Sprintf("{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {nodeSelector: {probe: %[1]s}, tolerations: [{operator: Exists}], %s}}", name, containers))

	var probe corev1.Pod
	c.await(name, func() bool {
		require.NoError(c.t, c.api.Get(c.t.Context(), client.ObjectKey{Namespace: c.name, Name: name}, &probe))
		return probe.Spec.NodeName != ""
	})
	c.remove(&probe)
}

// noDrainRules is a management cluster without MachineDrainRules.
type noDrainRules struct{ client.Client }

func (noDrainRules) List(context.Context, client.ObjectList, ...client.ListOption) error {
	return nil
}
