package apply

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// isPrunedManifest reports whether --prune deletes a Namespace or CRD that no controller applied. Its absence from
// the head shows nothing if the base has it only as a dump, or if the head is a snapshot, which omits those kinds.
func isPrunedManifest(o *Outcome, outcomes []*Outcome) bool {
	return o.Action == Delete && o.Old[0].Rendered() && !slices.ContainsFunc(outcomes, func(other *Outcome) bool {
		return other.Target == o.Target && isSnapshotInHead(other)
	})
}

// mayComeFromSharedFolder reports whether a target may still get an object that has left its folder.
func mayComeFromSharedFolder(o *Outcome, outcomes []*Outcome) bool {
	return slices.ContainsFunc(outcomes, func(other *Outcome) bool { return other.Reference == o.Reference && isSharedInHead(other) })
}

// isSharedInHead reports whether the head defines an object outside the folder of its target, so that any target
// may get it. An example is shared/namespace.yaml, which replaces the copies in east and west.
func isSharedInHead(o *Outcome) bool {
	return slices.ContainsFunc(o.RenderedInHead, func(head target.DeliveredObject) bool {
		return !revision.Within(head.Unit.ManagementClusterPath, o.Target.Folder)
	})
}

func isSnapshotInHead(o *Outcome) bool {
	return len(o.RenderedInHead) > 0 && format.IsStored(o.RenderedInHead[0].Object.Object)
}
