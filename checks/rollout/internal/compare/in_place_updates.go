package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// ReplaceUnlessUpdated means that machines are replaced unless a runtime extension updates them in
// place, which cannot be predicted.
const ReplaceUnlessUpdated = Replace + ", unless an update extension takes it"

// updateHooks are the runtime hooks for in-place updates, by kind of pool.
var updateHooks = map[string]string{model.MachineDeploymentKind.Kind: "CanUpdateMachineSet", model.KubeadmControlPlaneKind.Kind: "CanUpdateMachine"}

// MarkInPlaceUpdates changes Replace to ReplaceUnlessUpdated for pools whose update hook is registered in any of
// the snapshots.
func MarkInPlaceUpdates(list []Rollout, gates map[string]bool, snapshots ...*model.Snapshot) {
	if on, isSet := gates["InPlaceUpdates"]; isSet && !on {
		return
	}

	for i := range list {
		if list[i].How != Replace {
			continue
		}

		hook, builtin := updateHooks[list[i].Kind]
		if !builtin {
			hook = provider.ControlPlane(model.KubeadmControlPlaneKind.Group, list[i].Kind).UpdateHook
		}
		if hook != "" && slices.ContainsFunc(snapshots, func(s *model.Snapshot) bool { return s != nil && s.Registered(hook) }) {
			list[i].How = ReplaceUnlessUpdated
		}
	}
}
