package gaps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// An add-on whose chart cannot be rendered passes the gate if its templates have no pools. But it may still
// create a Secret that the HelmRelease of a cluster reads:
//
//	valuesFrom:
//	- {kind: Secret, name: values}
//
// An edit of the add-on may then roll that cluster. This file lists such ConfigMaps and Secrets.

// valueSource is a ConfigMap or Secret whose values may reach machines.
type valueSource struct {
	kind, name string
	// reader is the HelmRelease, Kustomization or the like that takes the values.
	reader *target.Unit
	// feedsMachines is true if the values are known or assumed to reach machines. It is false if that merely
	// cannot be ruled out, as for a release whose chart was not downloaded.
	feedsMachines bool
	// creators are those whose rendered output has an object of this kind and name.
	creators []*target.Unit
}

// findValueSources lists the ConfigMaps and Secrets that are read by a unit which has or may have machines.
func (f *finder) findValueSources() []valueSource {
	units := f.change.Units.HeadAndBase()
	creators := valueCreators(units)
	certain, possible := f.unitsWithMachines(units)

	var sources []valueSource
	for _, reader := range units {
		if !certain.has(reader) && !possible.has(reader) {
			continue
		}
		add := func(link kinds.Link, feedsMachines bool) {
			isValues := link.Kind == manifest.ConfigMap.Kind || link.Kind == manifest.Secret.Kind
			if isValues && link.Name != "" {
				sources = append(sources, valueSource{kind: link.Kind, name: link.Name, reader: reader, feedsMachines: feedsMachines, creators: creators[link]})
			}
		}
		for _, ref := range reader.LookedUpObjects { // as in valuesFrom
			add(kinds.Link{Kind: ref.Kind, Name: ref.Name}, certain.has(reader))
		}
		// The machines of a tool that is not run here are never visible, so its inputs are assumed to feed some.
		for _, unrendered := range reader.Gaps {
			for _, link := range unrendered.MayRead.Objects {
				add(link, true)
			}
		}
	}
	return sources
}

// mayComeFrom reports whether an object in the templates of an add-on may be this source.
func (v valueSource) mayComeFrom(addOn *target.Unit, templated kinds.Link) bool {
	isTheAddOn := func(u *target.Unit) bool { return u.IsVersionOf(addOn) } // in the base or the head
	if templated.Kind != v.kind || isTheAddOn(v.reader) {
		return false // A release does not create its own values.
	}
	if templated.Name != "" && templated.Name != render.ComputedName {
		return templated.Name == v.name
	}

	// A computed name could be any. But Helm does not take over an object that something else creates.
	createdElsewhere := slices.ContainsFunc(v.creators, func(creator *target.Unit) bool { return !isTheAddOn(creator) })
	return v.feedsMachines && !createdElsewhere
}

// valueCreators maps each rendered ConfigMap and Secret to the units that deliver it.
func valueCreators(units []*target.Unit) map[kinds.Link][]*target.Unit {
	creators := map[kinds.Link][]*target.Unit{}
	for _, u := range units {
		if u.Kind == string(discover.Chart) {
			continue // A chart that no release installs is not applied, so it creates nothing.
		}
		for _, o := range u.Objects {
			if manifest.ContentOf(o.GroupKind()) == manifest.ConfigMapsAndSecrets { // It may hold values.
				creators[o.Link()] = append(creators[o.Link()], u)
			}
		}
	}
	return creators
}

// unitsWithMachines finds the units whose output affects machines, and those that may hide pools in a
// part that was not rendered. Each set also has the units that its members depend on, such as the
// Kustomization that applies the values of a HelmRelease.
func (f *finder) unitsWithMachines(units []*target.Unit) (certain, possible dependencyClosure) {
	certain = dependencyClosure{}
	possible = dependencyClosure{}
	for _, u := range units {
		for _, o := range u.Objects {
			if !certain.has(u) && f.affectsMachines(o.Object) {
				certain.add(u.Unit)
			}
		}
		if target.MayHidePools(u.Unit) {
			possible.add(u.Unit)
		}
	}
	return certain, possible
}

func (f *finder) affectsMachines(o *model.Object) bool {
	if f.machineKinds.ShapesMachines(o) {
		return true
	}
	return o.GroupKind() == manifest.ConfigMap && slices.Contains(f.poolDependencies(), o.Reference())
}
