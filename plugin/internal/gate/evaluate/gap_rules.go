package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// This file decides whether a gap, something that could not be rendered, passes the gate. Suppose that a
// change edits the values of a HelmRelease whose chart fails without a cluster:
//
//	The chart's templates have only a Service     NoEffect: it passes
//	They have a MachineDeployment                 Unaccounted: it needs an approval
//	They have the ConfigMap of a NodePool         Unaccounted
//
// factsOf collects the evidence, and disposition draws the conclusion.

// gapContent says what a gap may contain.
type gapContent int

const (
	// anyContent is assumed unless more is known.
	anyContent gapContent = iota
	// undeliveredContent reaches no cluster.
	undeliveredContent
	// noMachineOutput is a gap whose templates can produce nothing that a pool depends on.
	noMachineOutput
	// noMachineFiles is a broken unit whose files are all available and contain nothing machine-related.
	noMachineFiles
	// unusedEdits is the gap of an ApplicationSet in whose folders only objects change that no pool uses.
	unusedEdits
)

// gapChange has the facts that decide the disposition of a gap.
type gapChange struct {
	// reason says why rendering failed.
	reason string
	// excluded is true if --ignore or --unrelated names the gap.
	excluded bool
	// hidesVisiblePools is true if the gap is an unreadable input of pools that are rendered,
	// such as their encrypted values. The user cannot exclude that.
	hidesVisiblePools bool
	changed           bool
	// classChanges is true if a ClusterClass changes. That can roll Clusters in a gap that is itself unchanged.
	classChanges bool
	// firstApply is true if nothing exists yet.
	firstApply bool
	// newCluster is true for a new cluster of a product such as EKS Anywhere or Rancher.
	newCluster bool
	// whyObjectsStay is set if the unit is removed and its objects stay in the cluster.
	whyObjectsStay string
	content        gapContent
}

func (c gapChange) disposition() (Disposition, string) {
	switch {
	case c.excluded && !c.hidesVisiblePools:
		return Excluded, "it matches --ignore or --unrelated"
	case !c.changed && !c.classChanges:
		return NoEffect, "it is unchanged"
	case c.firstApply:
		return NoEffect, "nothing exists yet"
	case c.newCluster:
		return NoEffect, "it is a new cluster, which only creates machines"
	case c.whyObjectsStay != "" && !c.classChanges:
		return NoEffect, c.whyObjectsStay
	case c.content == undeliveredContent:
		return NoEffect, c.reason
	case c.content == noMachineOutput:
		return NoEffect, "it can produce nothing machine-related"
	case c.content == noMachineFiles:
		return NoEffect, "none of its files is machine-related"
	case c.content == unusedEdits:
		return NoEffect, "no pool uses the objects that change in its folders"
	}
	return Unaccounted, c.reason
}

// passesOnlyByOutput reports whether the gap passes only because its templates can produce nothing
// machine-related.
func (c gapChange) passesOnlyByOutput() bool {
	if c.content != noMachineOutput {
		return false
	}
	c.content = anyContent
	otherwise, _ := c.disposition()
	return otherwise == Unaccounted
}

// factsOf collects the facts that decide the disposition of a gap.
func (f *gapFinder) factsOf(g Gap) gapChange {
	u := g.Unit
	restIsRendered := g.LeavesOutputUsable()
	return gapChange{
		reason:            g.Reason,
		excluded:          g.Excluded,
		changed:           g.Changed,
		classChanges:      slices.ContainsFunc(g.classEdits, classEditMayRoll),
		firstApply:        !f.change.HasBase(),
		hidesVisiblePools: restIsRendered && target.HoldsPools(u.Unit, target.OwnsMachines),
		whyObjectsStay:    u.WhyObjectsStay,
		newCluster:        f.isNewCluster(u),
		content:           f.contentOf(g),
	}
}

func (f *gapFinder) contentOf(g Gap) gapContent {
	u := g.Unit
	addsOrRemovesUnappliedFiles := u.NotApplied && !u.InBothRevisions()
	mayDeleteAllObjects := !u.DeletionRisk.IsZero()
	possibleObjectsAreListed := g.Extent == render.OnlyListed
	switch {
	case g.Extent == render.NothingApplied, addsOrRemovesUnappliedFiles:
		return undeliveredContent
	case mayDeleteAllObjects, f.renderedRisks(u).exist():
		return anyContent
	case possibleObjectsAreListed && !f.mayContainDependency(u, g.Listed):
		return noMachineOutput
	case f.isUnusedIfReached(g):
		return noMachineOutput
	case f.isBrokenWithoutMachines(g), f.losesAddOnFolder(g):
		return noMachineFiles
	case len(g.Items) > 0 && f.changesOnlyUnusedObjects(g):
		return unusedEdits
	}
	return anyContent
}

// isUnusedIfReached reports whether a switched-off template has only objects that no machine needs. A pool
// does not roll for the Secret that it boots with, but cannot create machines without it.
func (f *gapFinder) isUnusedIfReached(g Gap) bool {
	if g.IfReached.Extent != render.OnlyListed || f.mayContainDependency(g.Unit, g.IfReached.Listed) {
		return false
	}
	for _, s := range f.change.Scopes {
		for _, o := range s.Desired.All() {
			isMentioned := func(link kinds.Link) bool { return o.Mentions(link.Name) }
			if kinds.DescribesMachines(o.GroupKind()) && slices.ContainsFunc(g.IfReached.Listed, isMentioned) {
				return false
			}
		}
	}
	return true
}

// isNewCluster reports whether a unit is a new cluster of a product such as EKS Anywhere. Its absence
// from the base proves that only if the base is complete, or has other clusters of its kind.
func (f *gapFinder) isNewCluster(u *target.Unit) bool {
	isClusterOfProduct := u.IsControllerManaged() && kinds.RoleOf(u.Definition.GroupKind()) == kinds.Product
	if !isClusterOfProduct {
		return false
	}
	if u.InBothRevisions() || f.change.BaseIsPlain() { // A dump or a live cluster has no units to compare with.
		return false
	}

	baseWouldHaveIt := f.change.BaseIsComplete()
	for _, old := range f.change.Units.Base {
		if old.ID == u.ID {
			return false // it is removed, moves, or was applied by hand
		}
		baseWouldHaveIt = baseWouldHaveIt || old.Kind == u.Kind
	}
	return baseWouldHaveIt
}

func classEditMayRoll(edit pipeline.ClassEdit) bool {
	c := compareObjects(edit.Old, edit.Object, edit.WhyMayChange)
	if c == nil { // It is unchanged.
		return false
	}
	c.role = kinds.RoleOf(edit.Object.GroupKind())
	mayChangeUnseen := c.hiddenChange != "" // as with another encrypted value
	return mayChangeUnseen || !c.isHarmless()
}
