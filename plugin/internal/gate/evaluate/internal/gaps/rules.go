package gaps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// This file decides whether a gap, something that could not be rendered, passes the gate. Suppose that a
// change edits the values of a HelmRelease whose chart fails without a cluster:
//
//	The chart's templates have only a Service     It passes
//	They have a MachineDeployment                 It needs an approval
//	They have the ConfigMap of a NodePool         It needs an approval
//
// factsOf collects the evidence, and disposition draws the conclusion.

// disposition says whether a gap passes.
type disposition int

const (
	// unaccounted gaps need an approval.
	unaccounted disposition = iota
	// noEffect gaps cannot reach an existing machine.
	noEffect
	// excluded gaps are named by --ignore or --unrelated.
	excluded
)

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

func (c gapChange) disposition() (disposition, string) {
	switch {
	case c.excluded && !c.hidesVisiblePools:
		return excluded, "it matches --ignore or --unrelated"
	case !c.changed && !c.classChanges:
		return noEffect, "it is unchanged"
	case c.firstApply:
		return noEffect, "nothing exists yet"
	case c.newCluster:
		return noEffect, "it is a new cluster, which only creates machines"
	case c.whyObjectsStay != "" && !c.classChanges:
		return noEffect, c.whyObjectsStay
	case c.content == undeliveredContent:
		return noEffect, c.reason
	case c.content == noMachineOutput:
		return noEffect, "it can produce nothing machine-related"
	case c.content == noMachineFiles:
		return noEffect, "none of its files is machine-related"
	case c.content == unusedEdits:
		return noEffect, "no pool uses the objects that change in its folders"
	}
	return unaccounted, c.reason
}

// passesOnlyByOutput reports whether the gap passes only because its templates can produce nothing
// machine-related.
func (c gapChange) passesOnlyByOutput() bool {
	if c.content != noMachineOutput {
		return false
	}
	c.content = anyContent
	otherwise, _ := c.disposition()
	return otherwise == unaccounted
}

// factsOf collects the facts that decide the disposition of a gap.
func (f *finder) factsOf(g Gap) gapChange {
	u := g.Unit
	restIsRendered := g.LeavesOutputUsable()
	return gapChange{
		reason:            g.Reason,
		excluded:          g.Excluded,
		changed:           g.Changed,
		classChanges:      anyMayRoll(g.ClassEdits),
		firstApply:        !f.change.HasBase(),
		hidesVisiblePools: restIsRendered && target.HoldsPools(u.Unit, target.OwnsMachines),
		whyObjectsStay:    u.WhyObjectsStay,
		newCluster:        f.isNewCluster(u),
		content:           f.contentOf(g),
	}
}

func (f *finder) contentOf(g Gap) gapContent {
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
	case !f.mayHaveAppliedLostFile(u) && (f.isBrokenWithoutMachines(g) || f.losesAddOnFolder(g)):
		return noMachineFiles
	case len(g.Items) > 0 && f.changesOnlyUnusedObjects(g):
		return unusedEdits
	}
	return anyContent
}

// isUnusedIfReached reports whether a switched-off template has only objects that no machine needs. A pool
// does not roll for the Secret that it boots with, but cannot create machines without it.
func (f *finder) isUnusedIfReached(g Gap) bool {
	if g.IfReached.Extent != render.OnlyListed || f.mayContainDependency(g.Unit, g.IfReached.Listed) {
		return false
	}
	for _, o := range f.change.DesiredObjects() {
		isMentioned := func(link kinds.Link) bool { return o.Mentions(link.Name) }
		if kinds.DescribesMachines(o.GroupKind()) && slices.ContainsFunc(g.IfReached.Listed, isMentioned) {
			return false
		}
	}
	return true
}

// isNewCluster reports whether a unit is a new cluster of a product such as EKS Anywhere. Its absence
// from the base proves that only if the base is complete, or has other clusters of its kind.
func (f *finder) isNewCluster(u *target.Unit) bool {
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
