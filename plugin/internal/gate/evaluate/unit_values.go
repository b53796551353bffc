package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// An add-on that cannot be rendered passes the gate if its templates have no pools. But it may still
// produce a Secret that the HelmRelease of a cluster reads:
//
//	valuesFrom:
//	- {kind: Secret, name: values}
//
// An edit of the add-on may then roll that cluster. This file lists such ConfigMaps and Secrets.

// valueSource is a ConfigMap or Secret from which a unit with machines, its reader, takes values.
type valueSource struct {
	kind, name string
	reader     *target.Unit
	// readerHasMachines is false if the reader only may have machines, because it was not rendered.
	readerHasMachines bool
	// producers are the units that deliver an object of that name.
	producers []*target.Unit
}

// mayComeFrom reports whether an object that u may produce can be this source.
func (v valueSource) mayComeFrom(u *target.Unit, produced kinds.Link) bool {
	switch {
	case produced.Kind != v.kind, v.reader == u, v.reader == u.OtherSide: // a unit does not supply itself
		return false
	case produced.Name != "" && produced.Name != render.ComputedName:
		return produced.Name == v.name
	}
	// The name is unknown. Helm does not take over an object that another unit delivers.
	fromAnother := slices.ContainsFunc(v.producers, func(producer *target.Unit) bool { return producer != u && producer != u.OtherSide })
	return v.readerHasMachines && !fromAnother
}

// valueProducers maps each rendered ConfigMap and Secret to the units that deliver it.
func valueProducers(units []*target.Unit) map[kinds.Link][]*target.Unit {
	producers := map[kinds.Link][]*target.Unit{}
	for _, u := range units {
		if u.Kind == string(discover.Chart) {
			continue // A chart that no unit installs is not applied itself, so it produces nothing.
		}
		for _, o := range u.Objects {
			if manifest.ContentOf(o.GroupKind()) == manifest.Values {
				producers[o.Link()] = append(producers[o.Link()], u)
			}
		}
	}
	return producers
}

// unitsWithMachines finds the units whose output affects machines, and those that may hide pools in a
// part that was not rendered. Both sets include the units that supply them.
func (f *gapFinder) unitsWithMachines(units []*target.Unit) (certain, possible map[*render.Unit]bool) {
	certain = map[*render.Unit]bool{}
	possible = map[*render.Unit]bool{}
	for _, u := range units {
		for _, o := range u.Objects {
			if !certain[u.Unit] && f.affectsMachines(o.Object) {
				markWithSuppliers(certain, u.Unit)
			}
		}
		if target.MayHidePools(u.Unit) {
			markWithSuppliers(possible, u.Unit)
		}
	}
	return certain, possible
}

func (f *gapFinder) findValueSources() []valueSource {
	units := headAndBaseUnits(f.change)
	producers := valueProducers(units)
	hasMachines, mayHaveMachines := f.unitsWithMachines(units)

	var out []valueSource
	for _, u := range units {
		if !hasMachines[u.Unit] && !mayHaveMachines[u.Unit] {
			continue
		}
		add := func(link kinds.Link, readerHasMachines bool) {
			isValues := link.Kind == manifest.ConfigMap.Kind || link.Kind == manifest.Secret.Kind
			if isValues && link.Name != "" {
				out = append(out, valueSource{kind: link.Kind, name: link.Name, reader: u, readerHasMachines: readerHasMachines, producers: producers[link]})
			}
		}
		for _, ref := range u.LookedUpObjects {
			add(kinds.Link{Kind: ref.Kind, Name: ref.Name}, hasMachines[u.Unit])
		}
		for _, gap := range u.Gaps {
			for _, link := range gap.MayRead.Objects {
				add(link, true) // the machines of an unrendered tool are never visible, so assume some
			}
		}
	}
	return out
}

func (f *gapFinder) affectsMachines(o *model.Object) bool {
	if kinds.ShapesMachines(o, f.machineKinds) {
		return true
	}
	return o.GroupKind() == manifest.ConfigMap && slices.Contains(f.poolDependencies(), o.Reference())
}

// markWithSuppliers marks a unit, and the units that deliver its definition and its values.
func markWithSuppliers(marked map[*render.Unit]bool, u *render.Unit) {
	if u == nil || marked[u] {
		return
	}
	marked[u] = true
	markWithSuppliers(marked, u.Parent)
	for _, provider := range u.Providers {
		markWithSuppliers(marked, provider)
	}
}
