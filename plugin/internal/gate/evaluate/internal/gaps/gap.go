package gaps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// Gap is a part of the input that was not rendered, such as a remote chart that was not downloaded.
type Gap struct {
	render.Gap
	// Unit is the HelmRelease, Kustomization or the like that has the part.
	Unit *target.Unit
	// Message names the unit and the reason.
	Message string
	// Changed is true unless the part is known to be as it was.
	Changed bool
	// InBase is true for a part that only the base has.
	InBase bool
	// LosesSource is true if the change removes the Flux source that the part comes from.
	LosesSource bool
	// Passes is true if the part's change has no effect on machines, or is Excluded. Why gives the reason for
	// either answer.
	Passes bool
	Why    string
	// ApprovalDigest is what an approval of the gap stores.
	ApprovalDigest string
	// CoveringDigest, if set, is that of another approval which covers the gap.
	CoveringDigest string
	// ClassEdits are the edits of ClusterClasses whose Clusters the part may contain.
	ClassEdits []ClassEdit

	// passesOnlyByOutput is true if the part passes only because its templates can produce nothing
	// machine-related.
	passesOnlyByOutput bool
	risks              gapRisks
}

// ClassEdit is the edit of a ClusterClass or one of its templates.
type ClassEdit struct {
	pipeline.ClassEdit
	// MayRoll is true unless the edited fields are known to be harmless.
	MayRoll bool
}

func anyMayRoll(edits []ClassEdit) bool {
	return slices.ContainsFunc(edits, func(edit ClassEdit) bool { return edit.MayRoll })
}

// Blocks reports whether the part may roll machines, so that a gate must fail.
func (g Gap) Blocks() bool { return !g.Passes }

// IsBrokenBuild reports whether the gap blocks a change whose head Flux or Argo CD cannot build either.
func (g Gap) IsBrokenBuild() bool {
	return g.Blocks() && g.Changed && !g.InBase && (g.Unit.FailsToBuild() || g.IsAtUnreadableFile())
}

// Causes reports whether a finding is the gate's refusal of this gap.
func (g Gap) Causes(f *model.Finding) bool { return g.Blocks() && f.About == g.ApprovalDigest }
