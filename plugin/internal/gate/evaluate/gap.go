package evaluate

import (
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
	// Disposition and Why say whether and why the part's change passes. They mean nothing for an
	// unchanged part that no class edit affects.
	Disposition Disposition
	Why         string

	// passesOnlyByOutput is true if the part passes only because its templates can produce nothing
	// machine-related.
	passesOnlyByOutput bool
	risks              gapRisks
	approvalDigest     string
	// coveringDigest, if set, is that of another approval which covers the gap.
	coveringDigest string
	// classEdits are the edits of ClusterClasses whose Clusters the part may contain.
	classEdits []pipeline.ClassEdit
}

// Blocks reports whether the part may roll machines, so that a gate must fail.
func (g Gap) Blocks() bool { return g.Disposition == Unaccounted }

// Causes reports whether a finding is the gate's refusal of this gap.
func (g Gap) Causes(f *model.Finding) bool { return g.Blocks() && f.About == g.approvalDigest }
