package propagation

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// unreportedVersionDelay gives the provider time to begin an upgrade that the MachinePool does not show.
// Without Machines and status.versions, a pool looks healthy after an edit of its version, until the provider
// reports an update or an error.
func (t *poll) unreportedVersionDelay(p Pool) Delay {
	if !p.MayUpgradeUnseen || p.RolloutIsFollowed {
		return Delay{}
	}
	// Some providers only log that the cloud refuses a version.
	t.result.Notes = append(t.result.Notes, fmt.Sprintf("%s %s/%s does not report the version of its nodes, so wait cannot confirm that they run %s",
		p.Kind, p.Namespace, p.Name, versionOf(p.Object)))

	// managedFields do not show which field an edit changed, so any edit by the version's manager counts.
	editedAt := conditions.FieldEditedAt(p.Object, "spec", "template", "spec", "version")
	if t.input.Now.Sub(editedAt) >= ProviderGracePeriod {
		return Delay{}
	}
	return newGracePeriodDelay(ProviderGracePeriod, p.Object, "it was just edited; waiting up to %s for the provider to start an upgrade", ProviderGracePeriod)
}

// managedControlPlaneDelay gives the provider time to react to an edit of a control plane that has no Machines, and
// reports no generation. Until then, its status describes the old spec, even if the cloud will refuse the new one.
func (t *poll) managedControlPlaneDelay(p Pool) Delay {
	isManaged := !provider.ControlPlane(p.Group(), p.Kind).HasMachines()
	if !isManaged || reportsGeneration(p.Object) || wasNeverEdited(p.Object) {
		return Delay{}
	}
	if t.input.Now.Sub(earlier(groupEditedAt(p.Object), t.editedAt(p.Object))) >= ProviderGracePeriod {
		return Delay{}
	}
	return newGracePeriodDelay(ProviderGracePeriod, p.Object, "it was just edited; waiting up to %s for the provider to report an update or an error", ProviderGracePeriod)
}
