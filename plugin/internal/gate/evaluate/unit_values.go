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

// A part that is not rendered reaches machines if it can make the values of a unit that delivers some.

// unitValues is a ConfigMap or Secret from which such a unit takes values.
type unitValues struct {
	kind, name string
	reader     *target.Unit
	// certain is true if the reader is known to deliver machines, and is not merely unread.
	certain bool
	// makers are the units that deliver an object of that name.
	makers []*target.Unit
}

// mayComeFrom reports whether an object that a unit can make may be these values.
func (v unitValues) mayComeFrom(u *target.Unit, held kinds.Link) bool {
	switch {
	case held.Kind != v.kind, v.reader == u, v.reader == u.Peer:
		return false
	case held.Name != "" && held.Name != render.ComputedName:
		return held.Name == v.name
	}
	// Helm does not take over what another unit delivers.
	fromAnother := slices.ContainsFunc(v.makers, func(maker *target.Unit) bool { return maker != u && maker != u.Peer })
	return v.certain && !fromAnother
}

func (f *gapFinder) findValues() []unitValues {
	units := slices.Concat(f.Units.Head, f.Units.Base)
	makers := map[kinds.Link][]*target.Unit{}
	certain := map[*render.Unit]bool{}
	possible := map[*render.Unit]bool{}
	for _, u := range units {
		for _, o := range u.Objects {
			// A chart that no unit names shows what its installer may make, and is not applied itself.
			if manifest.ContentOf(o.GroupKind()) == manifest.Values && u.Kind != string(discover.Chart) {
				makers[o.Link()] = append(makers[o.Link()], u)
			}
			if !certain[u.Unit] && f.reachesMachines(o.Object) {
				markSources(certain, u.Unit)
			}
		}
		if target.MayHidePools(u.Unit) {
			markSources(possible, u.Unit)
		}
	}
	var out []unitValues
	for _, u := range units {
		if !certain[u.Unit] && !possible[u.Unit] {
			continue
		}
		add := func(link kinds.Link, certain bool) {
			isValues := link.Kind == manifest.ConfigMap.Kind || link.Kind == manifest.Secret.Kind
			if isValues && link.Name != "" {
				out = append(out, unitValues{kind: link.Kind, name: link.Name, reader: u, certain: certain, makers: makers[link]})
			}
		}
		for _, ref := range u.Reads {
			add(kinds.Link{Kind: ref.Kind, Name: ref.Name}, certain[u.Unit])
		}
		for _, gap := range u.Gaps {
			for _, link := range gap.Uses {
				add(link, true) // the tools that are not rendered never show their machines
			}
		}
	}
	return out
}

func (f *gapFinder) reachesMachines(o *model.Object) bool {
	if kinds.ShapesMachines(o, f.machineKinds) {
		return true
	}
	return o.GroupKind() == manifest.ConfigMap && slices.Contains(f.inUse(), o.Reference())
}

// markSources marks a unit with those that deliver its definition and its values.
func markSources(marked map[*render.Unit]bool, u *render.Unit) {
	if u == nil || marked[u] {
		return
	}
	marked[u] = true
	markSources(marked, u.Parent)
	for _, provider := range u.Providers {
		markSources(marked, provider)
	}
}
