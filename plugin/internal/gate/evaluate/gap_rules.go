package evaluate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file decides whether a gap, a part of a unit that could not be rendered, passes the gate. An
// unchanged gap normally passes. A changed one fails, unless something shows that it cannot reach
// existing machines. factsOf collects that evidence, and disposition draws the conclusion.

// gapContent says what a gap may contain.
type gapContent int

const (
	// anyContent is assumed unless more is known.
	anyContent gapContent = iota
	// undeliveredContent reaches no cluster.
	undeliveredContent
	// noMachineOutput is a part whose templates can produce nothing that a pool depends on.
	noMachineOutput
	// noMachineFiles is a broken unit whose files are all available and contain nothing machine-related.
	noMachineFiles
)

// gapChange has the facts that decide the disposition of a gap.
type gapChange struct {
	reason string
	// excluded is true if --ignore or --unrelated names the part.
	excluded bool
	// hidesVisiblePools is true if the part is an unreadable input of pools that are rendered.
	hidesVisiblePools bool
	changed           bool
	// classChanges is true if a ClusterClass changes that its Clusters could use.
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
	}
	return Unaccounted, c.reason
}

// passesOnlyByOutput reports whether the part passes only because its templates can produce nothing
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
	c := gapChange{
		reason:            g.Reason,
		excluded:          g.Excluded,
		changed:           g.Changed,
		classChanges:      slices.ContainsFunc(g.classEdits, classEditMayRoll),
		firstApply:        !f.change.HasBase(),
		hidesVisiblePools: rendersDespite(g.Gap) && target.HoldsPools(u.Unit, target.OwnsMachines),
		whyObjectsStay:    u.WhyObjectsStay,
		newCluster:        f.isNewCluster(u),
	}
	switch {
	case g.Extent == render.NothingApplied, u.NotApplied && !inBothRevisions(u):
		c.content = undeliveredContent
	case !u.DeletionRisk.IsZero():
		c.content = anyContent // all its objects may be deleted, whatever they are
	case g.Extent == render.OnlyListed && !f.mayContainDependency(u, g.Listed):
		c.content = noMachineOutput
	case f.isBrokenWithoutMachines(g), f.losesAddOnFolder(g):
		c.content = noMachineFiles
	}
	return c
}

// isNewCluster reports whether a unit is a new cluster of a product such as EKS Anywhere. Its absence
// from the base proves that only if the base is complete, or has other clusters of its kind.
func (f *gapFinder) isNewCluster(u *target.Unit) bool {
	if !isControllerManaged(u) || kinds.RoleOf(u.Definition.GroupKind()) != kinds.Product {
		return false
	}
	if inBothRevisions(u) || f.change.BaseIsPlain() {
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
	if c == nil {
		return false
	}
	c.role = kinds.RoleOf(edit.Object.GroupKind())
	return c.whyMayChange != "" || !c.isHarmless()
}

func (f *gapFinder) findPoolDependencies() []model.Reference {
	var out []model.Reference
	for _, s := range f.change.Scopes {
		out = slices.AppendSeq(out, maps.Keys(nodeContent(s)))
		for _, o := range s.Desired.All() {
			if kinds.OwnsMachines(o.GroupKind()) {
				out = append(out, model.Reference{GroupKind: manifest.Namespace, Name: o.Namespace})
			}
		}
	}
	return lists.Distinct(out)
}

func (f *gapFinder) findHostKinds() []model.GroupKind {
	objects := lists.FlatMap(f.change.Scopes, func(s *pipeline.Scope) []*model.Object { return s.Desired.All() })
	return kinds.NewIndirectInputs(objects).HostKinds()
}

// mayContainDependency reports whether any of the objects that an unrendered part of u may contain is
// needed by machines: as Helm values, node configuration, Namespace, host, or a kind of the setting
// machineKinds. A Link is a pattern for objects, whose kind or name may be unknown.
func (f *gapFinder) mayContainDependency(u *target.Unit, contents []kinds.Link) bool {
	for _, link := range contents {
		if slices.ContainsFunc(f.valueSources(), func(v valueSource) bool { return v.mayComeFrom(u, link) }) {
			return true
		}
		isProject := link.Kind == manifest.Project.Kind && link.HasKind(manifest.Project)
		if isProject && link.Name != "" {
			link = kinds.Link{Kind: manifest.Namespace.Kind, Name: link.Name} // an OpenShift Project is a Namespace
		}
		if slices.ContainsFunc(f.poolDependencies(), link.Names) {
			return true
		}
		if f.isKindOfMachines(link) {
			return true
		}
	}
	return false
}

// isKindOfMachines reports whether a link may match a host, or a kind of the setting machineKinds.
func (f *gapFinder) isKindOfMachines(link kinds.Link) bool {
	if link.Kind != "" && slices.ContainsFunc(f.hostKinds(), link.HasKind) {
		return true
	}
	for _, machineKind := range f.machineKinds {
		if link.HasKind(model.GroupKind{Group: cmp.Or(machineKind.Group, link.Group), Kind: machineKind.Kind}) {
			return true
		}
	}
	return false
}

// poolNamespaceIn names a Namespace with pools that the gap may contain.
func (f *gapFinder) poolNamespaceIn(gap render.Gap) (name string, found bool) {
	if gap.Extent != render.OnlyListed {
		return "", false
	}
	var names []string
	for _, link := range gap.Listed {
		if link.Kind == manifest.Namespace.Kind {
			names = append(names, lists.FilterMap(f.poolDependencies(), func(ref model.Reference) (string, bool) { return ref.Name, link.Names(ref) })...)
		}
	}
	if len(names) == 0 {
		return "", false
	}
	return slices.Min(names), true
}
