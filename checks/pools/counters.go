package pools

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// counterNames has the field names of each counter in both API versions, the newer first.
var counterNames = map[string][]string{
	"replicas":          {"replicas"},
	"upToDateReplicas":  {"upToDateReplicas", "updatedReplicas"},
	"availableReplicas": {"availableReplicas", "readyReplicas"},
}

// statusCounter returns a counter of the status, or nil if it is not reported.
func statusCounter(o *model.Object, name string) *int {
	n := reportedCounter(o, name)
	if n != nil && name == "availableReplicas" && o.GroupKind() == MachinePoolKind {
		return new(capAtReadyNodes(o, *n))
	}
	return n
}

// reportedCounter returns a counter without corrections. It also looks below status.v1beta2.
func reportedCounter(o *model.Object, name string) *int {
	unreadable := false
	for _, path := range conditions.StatusPaths {
		for _, field := range counterNames[name] {
			v := o.Get(path...).Get(field)
			if n, ok := v.Int(); ok {
				return &n
			}
			unreadable = unreadable || v.Exists()
		}
	}

	if !unreadable && omitsZero(o, name) {
		return new(int)
	}
	return nil
}

// kindsWithUpdatedReplicas are the kinds that have status.updatedReplicas before v1beta2.
var kindsWithUpdatedReplicas = []string{"MachineDeployment", "KubeadmControlPlane", "RKE2ControlPlane", "KThreesControlPlane"}

// omitsZero reports whether an absent counter means 0. Before v1beta2, a counter that was never above 0
// is not stored. Other status fields must show that the controller has written the status.
func omitsZero(o *model.Object, name string) bool {
	if o.Version() != "v1beta1" && !strings.HasPrefix(o.Version(), "v1alpha") {
		return false
	}

	has := func(field string) bool { return o.Get("status", field).Exists() }
	if name == "upToDateReplicas" {
		hasStatus := has("readyReplicas") || has("unavailableReplicas")
		return hasStatus && slices.Contains(kindsWithUpdatedReplicas, o.Kind)
	}
	if has("replicas") || has("unavailableReplicas") {
		return true
	}
	return o.Group() == wellknown.ClusterAPIGroup && has("observedGeneration")
}

// availableCount returns how many of an owner's n machines are available, from its status or else from
// the Machines. It returns nil if neither says.
func availableCount(owner *model.Object, machines []*model.Object, n int) *int {
	if count := statusCounter(owner, "availableReplicas"); count != nil || len(machines) < n {
		return count
	}

	count := 0
	for _, m := range machines {
		c := conditions.Of(m).Get("Available", "NodeHealthy")
		if c.Type == "" {
			return nil
		}
		if c.True() {
			count++
		}
	}
	return &count
}

func valueOrZero(n *int) int {
	if n == nil {
		return 0
	}
	return *n
}

// capAtReadyNodes caps a MachinePool's available replicas at its number of ready Nodes. Without
// Machines, v1beta2 reports all instances as available, whereas the v1beta1 counters count Nodes.
func capAtReadyNodes(pool *model.Object, available int) int {
	status := pool.Find("status")
	v1beta1Status := status.Find("deprecated", "v1beta1")
	if pool.Version() != "v1beta2" {
		if !status.Find("v1beta2").Exists() {
			return available // it is already the v1beta1 counter
		}
		v1beta1Status = status
	}

	// The v1beta1 counters omit a zero. Their availableReplicas is not updated once all Nodes are
	// ready.
	unavailable, _ := v1beta1Status.Find("unavailableReplicas").Int()
	if ready := cmp.Or(v1beta1Status.Find("readyReplicas").Count(), v1beta1Status.Find("availableReplicas").Count()); ready != nil {
		available = min(available, *ready)
	} else if unavailable > 0 {
		available = 0
	}

	nodes := status.Find("nodeRefs")
	if nodes.Exists() || pool.Find("spec", "providerIDList").Exists() {
		available = min(available, len(nodes.Items()))
	}
	return available
}
