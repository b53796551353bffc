package pipeline

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// --changed-only is a shortcut. This file lists the changes for which unchanged units can stay
// pending. Any other change takes the full run.

// neededContext lists the unchanged units to render next, once the changed ones are rendered.
func (c *Change) neededContext(units []*target.Unit) []*render.Unit {
	full := func(u *target.Unit) bool { return u.InScope() || u.Content != 0 }
	if !c.readsEveryFile(units) || slices.ContainsFunc(units, hasChangedGap) || c.hasUnbuiltEdits() {
		return c.withoutAddOns(pending(units, full))
	}
	if slices.ContainsFunc(c.Units.Head, func(u *target.Unit) bool { return len(target.NewStops(u)) > 0 }) {
		return c.withoutAddOns(pending(units, full)) // a pending unit may wait for it, or define what it lacks
	}
	read := map[model.Reference]bool{}
	for _, ref := range lists.Concat(units, func(u *target.Unit) []model.Reference { return u.Reads }) {
		read[ref] = true
	}
	changes := lists.Filter(c.outcomes, func(o *apply.Outcome) bool { return o.Changes() && !concernsNoOther(o, read) })
	switch {
	case len(changes) == 0:
		return nil
	case c.updatesOnlyClusters(changes, units, read) && !c.competesWithPendingClusters(units):
		return c.context(pending(units, func(u *target.Unit) bool { return full(u) && !holdsOnlyClusters(u) }), changes)
	}
	return c.context(pending(units, full), changes)
}

// readsEveryFile reports whether each changed file is documentation, the input of a unit, or a
// workload outside of all units. Any other may belong to a unit that turns out not to render,
// or that a remote chart defines.
func (c *Change) readsEveryFile(units []*target.Unit) bool {
	read := map[string]bool{}
	for _, u := range units {
		if u.Idle || u.Kind == string(discover.Chart) { // such a chart may be that of a pending unit
			continue
		}
		for _, name := range lists.Filter(u.Inputs, c.fileChanged) {
			read[name] = true
		}
	}
	for name, file := range c.Files {
		mayOwn := func(u *target.Unit) bool { return u.Pending && u.MayOwn(file.name) }
		switch {
		case !render.MayRead(file.name) && !file.Parsed() && !file.setsKeys():
		case read[name] && !file.hasCustomKinds():
		case !read[name] && file.selfContained() && !slices.ContainsFunc(units, mayOwn):
		default:
			return false
		}
	}
	return true
}

// setsKeys reports whether a file may hold values, which the chart of any unit may read.
func (f ChangedFile) setsKeys() bool {
	before, after := f.ChangedKeys()
	return len(before)+len(after) > 0
}

// hasCustomKinds reports whether a file has objects that the parser may have dropped. A
// Composition in a pending unit may make machines of them. The same holds for the defaults of a CRD.
func (f ChangedFile) hasCustomKinds() bool {
	before, after := f.Texts()
	text := slices.Concat(before, []byte("\n"), after)
	if hasSchemaDefaults(text) {
		return true
	}
	for _, match := range apiVersionLine.FindAllSubmatch(text, -1) {
		group := model.GroupOf(string(match[1]))
		switch {
		case isBuiltIn(group), kinds.InAPI(group), group == manifest.FluxSource, isUnitGroup(group):
		default:
			return true
		}
	}
	return false
}

func isBuiltIn(group string) bool {
	return !strings.Contains(group, ".") || strings.HasSuffix(group, ".k8s.io")
}

func isUnitGroup(group string) bool {
	return slices.ContainsFunc(plainUnits, func(gk model.GroupKind) bool { return gk.Group == group })
}

// hasChangedGap reports whether a part that is not rendered changes. Whether it passes depends
// on what the pools of all other units refer to.
func hasChangedGap(u *target.Unit) bool {
	return slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool {
		return !gap.Excluded && (u.Peer == nil || !slices.ContainsFunc(u.Peer.Gaps, gap.Equal))
	})
}

// hasUnbuiltEdits reports whether an unbuilt unit changes an object on which the pools of any other may depend.
func (c *Change) hasUnbuiltEdits() bool {
	inHead := func(u *target.Unit) bool {
		return u.Changed() && len(target.UnbuiltEdits(target.Counterpart(u), u)) > 0
	}
	inBase := func(u *target.Unit) bool {
		return u.Peer == nil && len(target.UnbuiltEdits(u, target.Counterpart(u))) > 0
	}
	return slices.ContainsFunc(c.Units.Head, inHead) || slices.ContainsFunc(c.Units.Base, inBase)
}

// concernsNoOther lists the objects that no unchanged unit depends on: workloads, and the
// definitions and sources of units, which are changed units themselves.
func concernsNoOther(o *apply.Outcome, read map[model.Reference]bool) bool {
	switch gk := o.GroupKind; {
	case isWrapper(o):
		return false
	case slices.Contains(plainUnits, gk):
		return true
	case gk.Group == manifest.FluxSource:
		return read[o.Reference]
	case manifest.ContentOf(gk) != 0, manifest.IsNamespace(gk), gk == manifest.CRD:
		return false
	}
	return render.BuiltInGroup(o.Group) && !slices.ContainsFunc(slices.Concat(o.Desired, o.Old), install.Defines)
}

// updatesOnlyClusters reports whether the changes are updates of Clusters and of the values of
// units, which no other Cluster bears on.
func (c *Change) updatesOnlyClusters(changes []*apply.Outcome, units []*target.Unit, read map[model.Reference]bool) bool {
	for _, o := range changes {
		updatesCluster := o.GroupKind == manifest.Cluster && o.Action == apply.Update
		isValues := manifest.ContentOf(o.GroupKind) == manifest.Values && read[o.Reference]
		if isWrapper(o) || !updatesCluster && !isValues {
			return false
		}
	}
	if slices.ContainsFunc(c.outcomes, func(o *apply.Outcome) bool { return o.Group == manifest.HyperShift }) {
		return false
	}
	// In several homes, other Clusters of the same name decide what the environments are.
	homes := lists.Distinct(lists.Pick(units, func(u *target.Unit) (string, bool) { return u.Home + u.Destination, u.Content.Has(manifest.Clusters) }))
	return len(homes) < 2
}

// competesWithPendingClusters reports whether the room of a changed pool may depend on a Cluster that is not rendered.
func (c *Change) competesWithPendingClusters(units []*target.Unit) bool {
	return len(pending(units, holdsOnlyClusters)) > 0 && c.supplies().contested
}

func holdsOnlyClusters(u *target.Unit) bool {
	return u.Content&^manifest.Values == manifest.Clusters
}
