package steps

import (
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubelet"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// wrongKubelets returns a step for each Machine that no controller will replace, although it runs
// another Kubernetes version than it should:
//
//	spec:   {version: v1.34.2}
//	status: {nodeInfo: {kubeletVersion: v1.33.4}}  # The image was not changed with the version.
//
// Before v1.14, Cluster API calls such a Machine up to date, and the upgrade complete.
func wrongKubelets(in *Input) []observation {
	if in.Tree.IsNodePool() || in.Tree.IsMachinePool() {
		return nil // A MachinePool's outdated machines are already counted by their kubelets.
	}

	mayBeRollingBack := sync.OnceValue(func() bool { return MayBeRollingBack(in, lists.Map(in.Tree.Machines, kubeletVersionOf)) })
	var found []observation
	for _, m := range in.Tree.Machines {
		running, skew := kubelet.OfMachine(m.Object)
		if skew == kubelet.AsRequested || awaitsReplacementOrUpdate(in, m) {
			continue
		}

		unmet := Unmet{
			Step:   MachineConditions,
			Object: m,
			Condition: tree.Condition{
				Reason:  "KubeletVersionMismatch",
				Message: "its kubelet is " + running + " instead of " + m.Find("spec", "version").Text(),
				Value:   m.Get("status", "nodeInfo", "kubeletVersion"),
			},
			Since:       tree.LastActivity(m),
			ReportAs:    Blocking,
			PoolEffect:  ProvesPendingWork,
			SpecialCase: WrongKubelet,
		}
		if skew == kubelet.Newer && !kubelet.ObjectionsToMachine(m.Object).WrongVersion {
			// No controller objects to this kubelet, so it only delays the end of a rollback.
			if mayBeRollingBack() {
				found = append(found, observation{unmet: unmet, limit: noLimit})
			}
			continue
		}

		limit := limits.MachineCondition
		// Some control planes, such as that of k0s, upgrade existing machines without a condition.
		if edited := in.Tree.Pool.EditedAt(); in.Tree.IsControlPlane() && edited.After(unmet.Since) {
			unmet.Since, limit = edited, limits.MachineUpdate
		}
		found = append(found, observation{unmet: unmet, limit: after(limit.Duration()), listedAtOnce: true})
	}
	return found
}

func kubeletVersionOf(m *tree.Object) string {
	running, _ := kubelet.OfMachine(m.Object)
	return running
}

// awaitsReplacementOrUpdate reports whether a controller is still going to change what a Machine runs.
func awaitsReplacementOrUpdate(in *Input, m *tree.Object) bool {
	switch upToDate := m.Condition("UpToDate"); {
	case m.Deleting, m.Condition("Updating").True():
		return true
	case upToDate.False():
		return !kubelet.ObjectionsToMachine(m.Object).WrongVersion // Cluster API objects to the kubelet only if nothing else differs.
	}
	return in.Tree.IsRollingOut() && !m.UpToDate
}
