package pools

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubelet"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// counterNames has the field names of each counter in both API versions, the newer first.
var counterNames = map[string][]string{
	"replicas":          {"replicas"},
	"upToDateReplicas":  {"upToDateReplicas", "updatedReplicas"},
	"availableReplicas": {"availableReplicas", "readyReplicas"},
}

// statusCounter returns a replica counter of a Cluster API object of any API version, or nil if it is not
// reported. name is the counter's name in v1beta2.
func statusCounter(o *model.Object, name string) *int {
	n := reportedCounter(o, name)
	if countsAbsentMachines(o) {
		n = reportedCounter(o, "replicas") // Every instance counts, as in other pools without Machines.
	}
	if n != nil && name == "availableReplicas" && o.GroupKind() == model.MachinePoolKind {
		return new(capAtReadyNodes(o, *n))
	}
	return n
}

// countsAbsentMachines reports whether Cluster API takes a MachinePool's counters from Machines that its
// provider never creates. A working GKE pool has {replicas: 3, availableReplicas: 0, upToDateReplicas: 0}.
func countsAbsentMachines(o *model.Object) bool {
	if o.GroupKind() != model.MachinePoolKind {
		return false
	}
	isZero := func(name string) bool {
		n := reportedCounter(o, name)
		return n != nil && *n == 0
	}
	kind := o.Find("spec", "template", "spec", "infrastructureRef", "kind").Text()
	return provider.AnnouncesAbsentMachines(kind) && isZero("upToDateReplicas") && isZero("availableReplicas")
}

// reportedUpToDateCount returns the pool's status.upToDateReplicas, corrected where Cluster API miscounts.
func (p *Pool) reportedUpToDateCount() *int {
	upToDate, total := statusCounter(p.Object, "upToDateReplicas"), statusCounter(p.Object, "replicas")
	if upToDate == nil || total == nil || *upToDate == *total {
		return upToDate
	}
	// For a MachinePool without Machines, the counter is only a copy of spec.replicas.
	isStaleCopy := *upToDate == ptr.Deref(poolspec.SizeOf(p.Object).Replicas.Count(), 0) && *upToDate != ptr.Deref(p.desiredSize(), 0)
	if isStaleCopy || p.reportsFalseMismatch() {
		return total
	}
	return upToDate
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
// is not stored, so `status: {replicas: 3, unavailableReplicas: 3}` has 0 available replicas. An empty
// status proves nothing, because the controller may not have counted yet.
func omitsZero(o *model.Object, name string) bool {
	isBeforeV1Beta2 := o.Version() == "v1beta1" || strings.HasPrefix(o.Version(), "v1alpha")
	if !isBeforeV1Beta2 {
		return false
	}

	has := func(field string) bool { return o.Get("status", field).Exists() }
	if name == "upToDateReplicas" {
		hasCountedMachines := has("readyReplicas") || has("unavailableReplicas")
		return hasCountedMachines && slices.Contains(kindsWithUpdatedReplicas, o.Kind)
	}
	hasCountedMachines := has("replicas") || has("unavailableReplicas")
	isReconciledCoreKind := o.Group() == wellknown.ClusterAPIGroup && has("observedGeneration")
	return hasCountedMachines || isReconciledCoreKind
}

// availableCount returns how many of an owner's n machines are available, from its status or else from
// the Machines. It returns nil if neither says.
func availableCount(owner *model.Object, machines []*model.Object, n int) *int {
	if count := statusCounter(owner, "availableReplicas"); count != nil {
		return count
	}
	if len(machines) < n {
		return nil // the input lacks some of the Machines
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

// capAtReadyNodes corrects the available replicas of a MachinePool. If its provider creates no Machines,
// the v1beta2 counter calls every instance available, even one that never joined the cluster. The
// v1beta1 counters and status.nodeRefs are about Nodes, so they limit it.
func capAtReadyNodes(pool *model.Object, available int) int {
	status := pool.Find("status")
	var v1beta1Status model.Value
	switch {
	case pool.Version() == "v1beta2":
		v1beta1Status = status.Find("deprecated", "v1beta1")
	case status.Find("v1beta2").Exists():
		v1beta1Status = status
	default:
		return available // it is already the v1beta1 counter
	}

	// readyReplicas comes first, because availableReplicas is not updated once all Nodes are ready.
	ready := cmp.Or(v1beta1Status.Find("readyReplicas").Count(), v1beta1Status.Find("availableReplicas").Count())
	unavailable, _ := v1beta1Status.Find("unavailableReplicas").Int()
	switch {
	case ready != nil:
		available = min(available, *ready)
	case unavailable > 0:
		available = 0 // the status is written, and v1beta1 omits a zero
	}

	nodes := status.Find("nodeRefs")
	if nodes.Exists() || pool.Find("spec", "providerIDList").Exists() {
		available = min(available, len(nodes.Items()))
	}
	return available
}

// correctedByKubelets takes the number of machines for each version in their specs, and moves those that
// run another version to the version of their kubelet.
func correctedByKubelets(bySpec map[string]int, machines []*model.Object) map[string]int {
	running := maps.Clone(bySpec)
	for _, m := range machines {
		wanted := m.Find("spec", "version").Text()
		if actual, skew := kubelet.OfMachine(m); skew != kubelet.AsRequested && running[wanted] > 0 {
			running[wanted]--
			running[actual]++
		}
	}
	return running
}

// sortedVersionCounts returns the nonzero counts, the oldest version first.
func sortedVersionCounts(count map[string]int) []Running {
	out := []Running{}
	for _, text := range slices.Sorted(maps.Keys(count)) {
		if count[text] > 0 {
			out = append(out, Running{text, count[text]})
		}
	}

	slices.SortStableFunc(out, func(a, b Running) int {
		x := version.ParseOrZero(a.Version)
		y := version.ParseOrZero(b.Version)
		switch {
		case version.Older(x, y, version.IgnoreBuild):
			return -1
		case version.Older(y, x, version.IgnoreBuild):
			return 1
		}
		return 0
	})
	return out
}
