package render

import (
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A cluster keeps what a unit, such as a Flux Kustomization, applied when it last built:
//
//	commit 1  The unit builds, and Flux applies it.
//	base      A commit changes a machine image, and breaks kustomization.yaml. Flux applies nothing.
//	head      The change that is being checked repairs kustomization.yaml, and so rolls out the image.
//
// To see that rollout, this file gives the unit of the base its output from commit 1. The units that it
// defines are still planned with the base's files, since they keep syncing.

// AtEarlierCommit finds the units of a commit before the base. Its positions name the commit.
func (g *Graph) AtEarlierCommit(files *revision.Tree, commit string) (*Graph, error) {
	in := g.Input
	in.Tree = files
	in.Prefix = commit + ":"
	in.NoteURL = nil // a host that the base no longer names is not trusted
	return g.Renderer.Graph(g.ctx, in)
}

// Build says what became of a unit in a revision.
type Build int

// The results of a build.
const (
	// Absent means that the revision does not have the unit.
	Absent Build = iota
	// Failed means that Flux, Argo CD or kustomize would fail too.
	Failed
	// Built means that the unit builds, and so may have been applied.
	Built
)

// Restoration is the result of Restore for one unit.
type Restoration struct {
	Build Build
	// Inputs, for a unit that was built, are the files that it reads in either revision.
	Inputs []string
}

// Restore gives units of g, the base, their output from an earlier graph, if they build there. It returns a
// result for each unit.
func (g *Graph) Restore(earlier *Graph, units []*Unit) ([]Restoration, error) {
	results := make([]Restoration, len(units))
	restored := false
	for i, u := range units {
		old, err := earlier.renderCounterpart(u.node)
		switch {
		case err != nil:
			return nil, err
		case old == nil:
			results[i].Build = Absent
		case old.failsToBuild(), u.HasDamagedObject() && old.hasDamagedObject():
			results[i].Build = Failed
		case u.node.appliedEditsSince(old):
			results[i].Build = Absent // No commit shows what the cluster has.
		default:
			results[i] = Restoration{Build: Built, Inputs: slices.Concat(old.inputFiles, u.node.inputFiles)}
			g.restore(u.node, old)
			restored = true
		}
	}

	if !restored {
		return results, nil
	}
	return results, g.expandUntilStable() // the restored output may define more units
}

// ErrPartlyApplied marks the gap of a broken unit whose controller still applies the rest of it. Argo CD does
// so for an ApplicationSet in which two Applications have one name.
var ErrPartlyApplied = errors.New("the controller applies the rest")

// appliedEditsSince reports whether such a unit has had more edits since its last build than the one that broke it.
func (n *node) appliedEditsSince(old *node) bool {
	if !n.hasGap(func(gap Gap) bool { return errors.Is(gap.Err, ErrPartlyApplied) }) {
		return false
	}
	files := lists.Distinct(slices.Concat(n.inputFiles, old.inputFiles, n.definition.Files()))
	edited := lists.Filter(files, func(name string) bool { return n.Graph.Tree.ID(name) != old.Graph.Tree.ID(name) })
	return len(edited) > 1
}

// HasDamagedObject reports whether a unit builds, but a typo keeps one of its objects from being applied.
func (u *Unit) HasDamagedObject() bool { return u.node != nil && u.node.hasDamagedObject() }

func (n *node) hasDamagedObject() bool {
	return slices.ContainsFunc(n.objects(), func(o *Object) bool { return manifest.HidesKnownObject(o.Object) }) && !n.failsToBuild()
}

// FailingDependencies takes units of a later commit than that of g. It lists those of their dependencies that
// fail to build in g.
func (g *Graph) FailingDependencies(units []*Unit) ([]*Unit, error) {
	var failing []*Unit
	for _, n := range lists.Distinct(lists.FlatMap(units, func(u *Unit) []*node { return u.node.dependencies() })) {
		old, err := g.renderCounterpart(n)
		if err != nil {
			return nil, err
		}
		if u := (&Unit{node: old}); u.FailsToBuild() {
			failing = append(failing, u)
		}
	}
	return failing, nil
}

// dependencies are the parent that applies n's Flux or Argo CD object, the units that apply the ConfigMaps,
// Secrets and sources that n refers to, and theirs in turn.
func (n *node) dependencies() []*node {
	found := []*node{n}
	seen := map[*node]bool{n: true}
	for i := 0; i < len(found); i++ {
		next := []*node{found[i].parent}
		for _, reference := range found[i].lookups {
			for _, object := range reference.found {
				next = append(next, object.provider)
			}
		}

		for _, other := range next {
			if other != nil && !seen[other] {
				seen[other] = true
				found = append(found, other)
			}
		}
	}
	return found[1:]
}

// restore makes n use the output of old, the same unit in an earlier commit.
func (g *Graph) restore(n, old *node) {
	copied := *old // the earlier graph may plan its node again
	n.lastGoodBuild = &copied
	if !n.isDefined() { // It is a plain folder.
		g.dropUnitsIncludedIn(n, old)
	}
}

// dropUnitsIncludedIn undoes a side effect of n's failure. Nothing included the files of its old build any
// more, so they were discovered as units of their own.
func (g *Graph) dropUnitsIncludedIn(n, old *node) {
	g.discovered = slices.DeleteFunc(g.discovered, func(other *node) bool {
		return other != n && slices.Contains(old.deliveredFiles, other.candidate.File)
	})
	g.findOwnURLs() // the URLs of this repository are inferred from the discovered units
}

// allDeliveredFiles lists the files that the unit delivers, now or in its last successful build.
func (n *node) allDeliveredFiles() []string {
	if n.lastGoodBuild == nil {
		return n.deliveredFiles
	}
	return slices.Concat(n.deliveredFiles, n.lastGoodBuild.deliveredFiles)
}

// exportRestored gives a unit the objects and gaps of its last build.
func (u *Unit) exportRestored() {
	n := u.node
	old := n.lastGoodBuild

	u.Pending = false
	u.Content |= old.Content
	u.InputFiles = lists.Distinct(append(u.InputFiles, lists.Map(old.inputFiles, old.Graph.Display)...))

	// exportOutput asks u.node which files the gaps depend on. Those must be the earlier commit's.
	u.node = old
	old.Graph.exportOutput(old.output, u)
	u.node = n
}

// outputGraph is the graph whose files the objects of a node come from.
func (n *node) outputGraph() *Graph {
	if n.lastGoodBuild != nil {
		return n.lastGoodBuild.Graph
	}
	return n.Graph
}
