package pipeline

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/flux"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// Compare compares the work tree with the base revision.
//
// Rendering every chart and Kustomization of a fleet is slow, so it works in rounds. If a pull request
// edits the overlay of one Cluster, the first round compares that overlay. The result shows what else
// the verdict depends on, such as the chart with a Secret that the Cluster's machines read. That is
// rendered, and the comparison is repeated until it needs nothing more.
func (r *Revisions) Compare(mode Mode) (*Change, error) {
	c := &Change{Mode: mode, head: r.Head, base: r.Base, Files: r.Files, comparesRevisions: true, baseRef: r.ref}
	const singleCluster = false // a repository may serve several management clusters
	options := apply.Options{ActionWithoutController: apply.MayDelete}
	if mode.Prune {
		options.ActionWithoutController = apply.Delete
	}
	if err := r.renderInitialUnits(mode); err != nil {
		return nil, err
	}

	for {
		c.Units = r.pairUnits(singleCluster)
		c.markUnpairedUnitsWithEditedFiles()
		if err := c.decideOutcomes(options); err != nil {
			return nil, err
		}

		renderedMore, err := r.renderForNextRound(c)
		if err != nil {
			return nil, err
		}
		if renderedMore {
			continue
		}

		// On its way to the head, a unit may sync with only some of its new inputs.
		c.IntermediateStates, c.UnrenderedStates = c.findIntermediateStates(options, singleCluster)
		needed := c.unitsNeededByIntermediateStates()
		if len(needed) == 0 {
			break
		}
		if err := r.renderUnits(needed); err != nil {
			return nil, err
		}
	}

	c.Repairs = r.repairs
	c.finish()
	return c, nil
}

// pairUnits matches the units of head and base, and the objects that they have rendered so far.
func (r *Revisions) pairUnits(singleCluster bool) *target.Comparison {
	head, base := r.Head.Units(), r.Base.Units()
	dropServerFields(head)
	dropServerFields(base)
	renameJoinedDocuments(base, head)
	// A variant is a chart rendered with a values file that no release uses. If only one side has it, its pools
	// would look new or deleted, so it is left out.
	head, base = withPairedVariants(head, base), withPairedVariants(base, head)
	paired := target.Compare(head, base, singleCluster)

	losesOutput := false
	for _, u := range paired.Head {
		if u.OtherSide != nil && flux.DiscardOutputOfLostValues(u.OtherSide.Unit, u.Unit) {
			losesOutput = true
		}
	}
	if losesOutput { // The pairing has indexed the discarded objects.
		return target.Compare(head, base, singleCluster)
	}
	return paired
}

// renderForNextRound renders what the comparison still needs, and reports whether there was anything.
// If it replaces the output of a unit, that may define other units, so the initial selection is rendered again.
func (r *Revisions) renderForNextRound(c *Change) (bool, error) {
	if needed := c.unitsToRenderNext(); len(needed) > 0 {
		return true, r.renderUnits(needed)
	}

	// If the change repairs a unit that does not build in the base, the cluster still has the objects of
	// an earlier commit. A repair shows only now that the unit is rendered on both sides.
	restored, err := r.restoreLastBuilds(c.Units)
	if err != nil {
		return false, err
	}
	if restored {
		return true, r.renderInitialUnits(c.Mode)
	}

	// A unit may read another definition of a name than the nearest, and the change may edit that one.
	if edits := c.candidatesToRender(); len(edits) > 0 {
		if err := render.UseCandidates(edits); err != nil {
			return false, err
		}
		return true, r.renderInitialUnits(c.Mode)
	}

	// Charts were rendered with Helm 4. Render those again for which the cluster's Helm 3 would differ.
	units := apply.UnitsNeedingHelm3(c.Units.Head)
	if c.mayUpgradeFluxOrArgoCD() {
		// Another version of Helm can roll the pools of a release that is not edited.
		moved := apply.MarkHelmSwitches(slices.Concat(c.Units.Head, c.Units.Base))
		if needed := pendingUnits(moved, (*target.Unit).InFullRun); len(needed) > 0 {
			return true, r.renderUnits(needed)
		}
		for _, u := range lists.Filter(moved, apply.SwitchNeedsHelm3) {
			units = append(units, u.Unit)
		}
	}
	if len(units) == 0 {
		return false, nil
	}
	if err := render.SwitchToHelm3(units); err != nil {
		return false, err
	}
	return true, r.renderInitialUnits(c.Mode)
}

// mayUpgradeFluxOrArgoCD is a quick test that spares most changes the search for the versions of those tools.
func (c *Change) mayUpgradeFluxOrArgoCD() bool {
	if !shortcut.Allowed() {
		return true
	}
	for _, file := range c.Files {
		if !discover.IsManifest(file.name) {
			continue // A partial clone may lack the content of other files, such as large pictures.
		}
		if before, after := file.Texts(); render.NamesToolImage(before) || render.NamesToolImage(after) {
			return true
		}
	}
	for _, u := range c.Units.Head {
		if u.OtherSide == nil {
			if render.MayInstallTool(u.Unit) {
				return true // It may replace an older installation that had another name.
			}
			continue
		}
		hasOtherInputs := u.Changed() || u.PossibleInputsDigest != u.OtherSide.PossibleInputsDigest
		if hasOtherInputs && render.MaySetToolImage(u.OtherSide.Unit, u.Unit) {
			return true
		}
	}
	return slices.ContainsFunc(c.outcomes, func(o *apply.Outcome) bool {
		return o.Changes() && slices.ContainsFunc(o.Desired, render.ShowsToolVersion)
	})
}

func (r *Revisions) renderUnits(units []*render.Unit) error {
	return cmp.Or(r.Base.renderUnits(units), r.Head.renderUnits(units))
}

func (r *Revisions) renderInitialUnits(mode Mode) error {
	if mode.ChangedOnly {
		wanted := r.initiallyNeeded()
		return cmp.Or(r.Base.renderPending(wanted), r.Head.renderPending(wanted))
	}
	wanted := (*render.Unit).InFullRun
	return cmp.Or(r.Base.Render(wanted), r.Head.Render(wanted))
}

// markUnpairedUnitsWithEditedFiles sets InputsChanged on units that only one revision has. They have no
// second output to compare with, so only their files show whether their objects are edited.
func (c *Change) markUnpairedUnitsWithEditedFiles() {
	for _, u := range c.Units.Base {
		isRemoved := u.OtherSide == nil
		u.InputsChanged = isRemoved && slices.ContainsFunc(u.InputFiles, c.fileChanged)
	}
	for _, u := range c.Units.Head {
		parentIsUnbuiltInBase := target.UnbuiltParentInOtherRevision(u) != nil
		u.InputsChanged = parentIsUnbuiltInBase && c.editsFilesOfChild(u)
	}
}

// editsFilesOfChild handles a change that repairs a parent, such as a Kustomization that does not build in the
// base. Its child u, say a HelmRelease, then appears only in the head, although it may have run all along.
//
// It reports whether the change also edits u: its Flux or Argo CD object, its manifests, or the units that provide
// its values. The files of the parent do not count, since they include the repair itself.
func (c *Change) editsFilesOfChild(u *target.Unit) bool {
	// A Kustomization that applies its own manifest, as flux-system does, has no other parent. The repair is
	// then among its own input files.
	parent := u.ParentUnit
	files := u.Definition.Files()
	if parent != nil {
		files = slices.Concat(files, u.InputFiles)
	}
	for _, provider := range u.Providers {
		if provider != u.Parent {
			files = append(files, provider.InputFiles...)
		}
	}
	isBelowEditedChild := parent != nil && parent.InputsChanged // parents are marked first
	return isBelowEditedChild || slices.ContainsFunc(files, c.fileChanged)
}
