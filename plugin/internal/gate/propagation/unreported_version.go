package propagation

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// unreportedVersionDelay gives the provider time to begin an upgrade that the MachinePool does not show.
// A GKE pool has neither Machines nor status.versions, so after an edit of its version it looks healthy
// until the provider sets the condition GKEMachinePoolUpdating.
func (t *poll) unreportedVersionDelay(p Pool) Delay {
	group, version := instanceGroupOf(p), versionOf(p.Object)
	if !provider.AnnouncesAbsentMachines(group.Kind) || version == "" || len(p.Find("status", "versions").Items()) > 0 {
		return Delay{}
	}
	// If GKE refuses a version, the provider only logs that.
	t.result.Notes = append(t.result.Notes, fmt.Sprintf("%s %s/%s does not report the version of its nodes, so wait cannot confirm that they run %s",
		p.Kind, p.Namespace, p.Name, version))

	// managedFields do not show which field an edit changed, so any edit by the version's manager counts.
	editedAt := conditions.FieldEditedAt(p.Object, "spec", "template", "spec", "version")
	if t.input.Now.Sub(editedAt) >= providerGracePeriod {
		return Delay{}
	}
	return newGracePeriodDelay(providerGracePeriod, p.Object, "it was just edited; waiting up to %s for the provider to start an upgrade", providerGracePeriod)
}
