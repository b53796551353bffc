package explainrun

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// poolRefusal finds a list of pools or Clusters that the API server refused to the user.
func (v *view) poolRefusal() (model.Problem, bool) {
	return live.Refusal(v.snapshot, nodepool.NodePoolKind, pools.ClusterKind, pools.MachineDeploymentKind)
}

// refusedError returns an error if no pool was found only because the user may not list them.
func (v *view) refusedError() error {
	p, ok := v.poolRefusal()
	if !ok || v.totalPools > 0 || v.snapshot.Complete(nodepool.NodePoolKind, v.namespace) {
		return nil
	}
	return fmt.Errorf("no pool can be read: %s: %s", p.Message, p.How)
}

// refusedHint returns a suffix for a "not found" message, if a list was refused.
func (v *view) refusedHint() string {
	if p, ok := v.poolRefusal(); ok {
		return "; note that " + p.Message
	}
	return ""
}

// unreadableKinds are the kinds without which pools may be missing.
func unreadableKinds(s *model.Snapshot) []string {
	var out []string
	for _, p := range s.Problems() {
		if hidesPools(p.Kind) {
			out = append(out, p.Kind.Kind)
		}
	}
	return lists.SortedUnique(out)
}

func hidesPools(kind model.GroupKind) bool {
	switch kind {
	case nodepool.NodePoolKind, pools.ClusterKind, pools.MachineDeploymentKind, pools.MachinePoolKind:
		return true
	}
	return kind.Group == pools.KubeadmPlaneKind.Group
}
