package evaluate

import (
	"cmp"
	"errors"
	"maps"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file decides the disposition of a part that was not rendered.

// reach says what a part that was not rendered can hold.
type reach int

const (
	// anything is assumed unless more is known.
	anything reach = iota
	// undelivered files reach no cluster.
	undelivered
	// noMachineOutput is a part whose templates can produce nothing that a pool depends on.
	noMachineOutput
	// noMachineFiles is a broken unit whose files are all at hand and hold nothing machine-related.
	noMachineFiles
)

// gapChange is everything that the disposition of a gap depends on.
type gapChange struct {
	// reason says why the part was not rendered.
	reason string
	// named is true if --ignore or --unrelated names the part.
	named bool
	// hidesVisiblePools is true if the part is a hidden input of pools that are rendered.
	hidesVisiblePools bool
	changed           bool
	// classChanges is true if a ClusterClass changes that its Clusters could use.
	classChanges bool
	// firstApply is true if nothing exists yet.
	firstApply bool
	// newCluster is true for the cluster of a product that does not exist yet.
	newCluster bool
	// stays, if set, says why the objects of a removed unit stay in the cluster.
	stays string
	reach reach
}

// disposition applies the first rule that fits.
func (c gapChange) disposition() (Disposition, string) {
	switch {
	case c.named && !c.hidesVisiblePools:
		return Excluded, "it matches --ignore or --unrelated"
	case !c.changed && !c.classChanges:
		return NoEffect, "it is unchanged"
	case c.firstApply:
		return NoEffect, "nothing exists yet"
	case c.newCluster:
		return NoEffect, "it is a new cluster, which only creates machines"
	case c.stays != "" && !c.classChanges:
		return NoEffect, c.stays
	case c.reach == undelivered:
		return NoEffect, c.reason
	case c.reach == noMachineOutput:
		return NoEffect, "it can produce nothing machine-related"
	case c.reach == noMachineFiles:
		return NoEffect, "none of its files is machine-related"
	}
	return Unaccounted, c.reason
}

// passesByOutput reports whether the part passes only because of what its templates can produce.
func (c gapChange) passesByOutput() bool {
	if c.reach != noMachineOutput {
		return false
	}
	c.reach = anything
	otherwise, _ := c.disposition()
	return otherwise == Unaccounted
}

func (f *gapFinder) facts(g Gap) gapChange {
	u := g.Unit
	c := gapChange{
		reason: g.Reason, named: g.Excluded, changed: g.Changed, classChanges: slices.ContainsFunc(g.classes, mayRoll), firstApply: !f.HasBase(),
		hidesVisiblePools: g.Cause == render.Latent && target.HoldsPools(u.Unit, target.OwnsMachines), stays: u.Stays, newCluster: f.isNewCluster(u),
	}
	switch {
	case g.Extent == render.NothingApplied, u.Idle && u.Peer == nil:
		c.reach = undelivered
	case u.Endangered != "":
		c.reach = anything
	case g.Extent == render.OnlyListed && !f.holdsInUse(u, g.Holds):
		c.reach = noMachineOutput
	case f.brokenWithoutMachines(g), f.losesAddOnFolder(g):
		c.reach = noMachineFiles
	}
	return c
}

// isNewCluster reports whether a unit is the cluster of a product, and the base would have it if it existed.
func (f *gapFinder) isNewCluster(u *target.Unit) bool {
	if u.Definition == nil || kinds.RoleOf(u.Definition.GroupKind()) != kinds.Product {
		return false
	}
	if u.Peer != nil || f.BaseIsPlain() {
		return false
	}
	whole := f.Whole()
	for _, old := range f.Units.Base {
		if old.ID == u.ID {
			return false // it is removed, moves, or was applied by hand
		}
		whole = whole || old.Kind == u.Kind
	}
	return whole
}

func mayRoll(edit pipeline.ClassEdit) bool {
	c := compareObjects(edit.Old, edit.Object, edit.Doubt)
	if c == nil {
		return false
	}
	c.role = kinds.RoleOf(edit.Object.GroupKind())
	return c.doubt != "" || !c.harmless()
}

func (f *gapFinder) findInUse() []model.Reference {
	var out []model.Reference
	for _, s := range f.Scopes {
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
	objects := lists.Concat(f.Scopes, func(s *pipeline.Scope) []*model.Object { return s.Desired.All() })
	return kinds.NewInputs(objects).HostKinds()
}

func (f *gapFinder) holdsInUse(u *target.Unit, holds []kinds.Link) bool {
	for _, link := range holds {
		if slices.ContainsFunc(f.values(), func(v unitValues) bool { return v.mayComeFrom(u, link) }) {
			return true
		}
		isProject := link.Kind == manifest.Project.Kind && link.HasKind(manifest.Project)
		if isProject && link.Name != "" {
			link = kinds.Link{Kind: manifest.Namespace.Kind, Name: link.Name}
		}
		if slices.ContainsFunc(f.inUse(), link.Names) {
			return true
		}
		if link.Kind != "" && slices.ContainsFunc(f.hostKinds(), link.HasKind) {
			return true
		}
		for _, named := range f.machineKinds {
			if link.HasKind(model.GroupKind{Group: cmp.Or(named.Group, link.Group), Kind: named.Kind}) {
				return true
			}
		}
	}
	return false
}

// editInUse finds an object that pools depend on, and that changes in the files of an unbuilt unit.
// Such a unit makes no machines, but is not unrelated to them.
func (f *gapFinder) editInUse(g Gap) (link kinds.Link, found bool) {
	if !f.ComparesRevisions() || !g.Changed {
		return kinds.Link{}, false
	}

	before := target.Counterpart(g.Unit)
	after := g.Unit
	if g.InBase {
		before, after = after, before
	}
	for _, edit := range target.UnbuiltEdits(before, after) {
		if f.holdsInUse(g.Unit, []kinds.Link{edit}) {
			return edit, true
		}
	}
	return kinds.Link{}, false
}

// namespaceInUse names a Namespace of pools that an add-on may hold.
func (f *gapFinder) namespaceInUse(gap render.Gap) (name string, holds bool) {
	if gap.Extent != render.OnlyListed {
		return "", false
	}
	var names []string
	for _, link := range gap.Holds {
		if link.Kind == manifest.Namespace.Kind {
			names = append(names, lists.Pick(f.inUse(), func(ref model.Reference) (string, bool) { return ref.Name, link.Names(ref) })...)
		}
	}
	if len(names) == 0 {
		return "", false
	}
	return slices.Min(names), true
}

// brokenWithoutMachines reports whether a kustomization or folder does not build, although all
// its files are at hand on both sides and hold nothing machine-related and no changed unit.
func (f *gapFinder) brokenWithoutMachines(g Gap) bool {
	if !f.ComparesRevisions() {
		return false
	}
	if !g.Cause.FailsForReal() && !f.lackedByBoth(g.Unit, g.Gap) {
		return false
	}
	if g.Unit.Peer == nil && slices.Contains(f.Units.Head, g.Unit) {
		return false // the change adds something that does not build
	}
	for _, u := range []*target.Unit{g.Unit, g.Unit.Peer} {
		if u != nil && !f.withoutMachines(u) {
			return false
		}
	}
	return true
}

// losesAddOnFolder reports whether the change removes the folder of a unit that stays, and that
// delivered nothing machine-related. What pools or units refer to is accounted for object by object.
func (f *gapFinder) losesAddOnFolder(g Gap) bool {
	if !errors.Is(g.Err, render.ErrFolderRemoved) || g.Unit.Peer == nil {
		return false
	}

	for queue := []*target.Unit{g.Unit.Peer}; len(queue) > 0; queue = append(queue[1:], queue[0].Children...) {
		old := queue[0]
		if old.Pending || target.MayHidePools(old.Unit) {
			return false
		}
		for _, o := range old.Objects {
			if f.reachesMachines(o.Object) {
				return false
			}
		}
	}
	return true
}

func (f *gapFinder) withoutMachines(u *target.Unit) bool {
	if u.Pending || u.Content.Has(manifest.Clusters|manifest.Machines) {
		return false
	}
	if f.mayHaveLostFile(u) || target.DropsChild(u) {
		return false
	}
	for _, gap := range u.Gaps {
		if !gap.Cause.FailsForReal() && !f.lackedByBoth(u, gap) {
			return false // something is not at hand
		}
	}
	for _, name := range u.Inputs {
		if path.Base(name) == discover.ChartFile {
			return false // templates may compute what they hold
		}
		if file, changed := f.Files[name]; changed && file.Content().Has(manifest.Definitions) {
			return false
		}
	}
	return true
}

// mayHaveLostFile reports whether a repaired unit lacks a file that its last build, which the clone
// lacks, may have had. The repair would then prune or replace what that file held.
func (f *gapFinder) mayHaveLostFile(u *target.Unit) bool {
	for _, repair := range f.Repairs {
		if repair.Search == pipeline.CloneEnds && render.SameUnit(repair.Unit.Unit, u.Unit) {
			return slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool { return render.LacksFile(u.Unit, gap) })
		}
	}
	return false
}
