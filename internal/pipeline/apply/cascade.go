package apply

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// deletions indexes the deleted objects that take others with them.
type deletions struct {
	namespaces  map[string][]*Outcome
	kinds       map[model.GroupKind][]*Outcome
	definitions map[definition]*Outcome
}

// definition names a Flux or Argo CD object by the unit that delivers it.
type definition struct {
	model.Reference
	owner *target.Unit
}

// cascade extends the deletion of a Namespace to what it holds, that of a CRD to the
// objects of its kind, and that of a unit's definition to the unit's objects. Outcomes
// list definitions before their objects, so one pass is enough.
func cascade(outcomes []*Outcome, base []*target.Unit) {
	d := deletions{
		namespaces:  map[string][]*Outcome{},
		kinds:       map[model.GroupKind][]*Outcome{},
		definitions: map[definition]*Outcome{},
	}
	for _, o := range outcomes {
		d.addContainer(o)
	}

	for _, o := range outcomes {
		d.deleteWithContainer(o)
		for _, m := range o.Base {
			d.deleteWithUnit(o, m.Unit)
			if o.Action >= MayDelete {
				d.definitions[definition{o.Reference, m.Unit}] = o
			}
		}
	}

	// A unit that is not rendered has no outcomes, so it is marked as a whole.
	for _, u := range base {
		if u.Peer != nil && hasController(u) {
			u.Peer.Endangered = d.endangers(u)
		}
	}
}

// addContainer records a Namespace or CRD that a controller may delete.
func (d deletions) addContainer(o *Outcome) {
	if o.Action < MayDelete || len(o.Base) == 0 {
		return
	}
	if !hasController(o.Base[0].Unit) {
		return // kubectl does not prune one that merely left a folder
	}

	switch {
	case manifest.IsNamespace(o.GroupKind) && o.Name != "default":
		d.namespaces[o.Name] = append(d.namespaces[o.Name], o)
	case o.GroupKind == manifest.CRD:
		spec := o.Old[0].Find("spec")
		gk := model.GroupKind{Group: spec.Find("group").Text(), Kind: spec.Find("names", "kind").Text()}
		d.kinds[gk] = append(d.kinds[gk], o)
	}
}

// deleteWithContainer gives an existing object the fate of its Namespace or CRD in the same target.
func (d deletions) deleteWithContainer(o *Outcome) {
	if len(o.Old) == 0 {
		return
	}
	for _, container := range slices.Concat(d.namespaces[o.Namespace], d.kinds[o.GroupKind]) {
		if container.Target == o.Target && container.Action > o.Action {
			o.Action = container.Action
			o.Why = "its " + container.Kind + " is removed: " + container.Why
			o.WithContainer = true
		}
	}
}

// deleteWithUnit gives an object the fate of its unit's definition.
func (d deletions) deleteWithUnit(o *Outcome, u *target.Unit) {
	owner := d.definitionOf(u)
	if owner == nil || owner.Action <= o.Action {
		return
	}
	if !goesWithUnit(u, o.Old[0]) {
		return
	}

	o.Action = owner.Action
	o.Why = "it is deleted with " + u.String() + ": " + owner.Why
	o.WithContainer = false
	if protectionOf(u, o.Old[0], "Delete") == doubtful {
		o.Action = MayDelete
		o.Why += needsNewerArgoCD("Delete")
	}
}

// definitionOf finds the deletion of a unit that the repository still defines.
func (d deletions) definitionOf(u *target.Unit) *Outcome {
	if u.Definition == nil || u.Peer == nil {
		return nil
	}
	return d.definitions[definition{u.Definition.Reference(), u.Owner}]
}

// endangers says why objects of a unit may be deleted, whatever they are.
func (d deletions) endangers(u *target.Unit) string {
	if o := d.definitionOf(u); o != nil && goesWithUnit(u, anyObject()) {
		return o.Why
	}

	spec := u.Definition.Find("spec")
	namespace := cmp.Or(spec.Find("targetNamespace").Text(), spec.Find("destination", "namespace").Text())
	for _, o := range d.namespaces[namespace] {
		if o.Target == u.Target {
			return o.Kind + " " + o.Name + " is removed"
		}
	}
	return ""
}
