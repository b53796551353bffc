package apply

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// deletions indexes the deleted objects that take others with them.
type deletions struct {
	namespaces map[string][]*Outcome
	// groups has the CRDs and Crossplane definitions of each API group.
	groups      map[string][]*Outcome
	definitions map[definition]*Outcome
}

// definition names a Flux or Argo CD object by the unit that delivers it.
type definition struct {
	model.Reference
	owner *target.Unit
}

// cascade extends the deletion of a Namespace to what it holds, that of a CRD or a Crossplane
// definition to the objects of its kind, and that of a unit's definition to the unit's objects.
func cascade(outcomes []*Outcome, base []*target.Unit) {
	// Each of those may be deleted by another. Actions only get graver, so this ends.
	d := findDeletions(outcomes)
	for d.extend(outcomes) {
		d = findDeletions(outcomes)
	}

	// A unit that is not rendered has no outcomes, so it is marked as a whole.
	for _, u := range base {
		if u.Peer != nil && hasController(u) {
			u.Peer.Endangered = d.endangers(u)
		}
	}
}

func findDeletions(outcomes []*Outcome) deletions {
	d := deletions{
		namespaces:  map[string][]*Outcome{},
		groups:      map[string][]*Outcome{},
		definitions: map[definition]*Outcome{},
	}
	for _, o := range outcomes {
		if o.Action < MayDelete {
			continue
		}
		if !definesParts(o, outcomes) {
			d.addContainer(o)
		}
		for _, m := range o.Base {
			d.definitions[definition{o.Reference, m.Unit}] = o
		}
	}
	return d
}

// definesParts reports whether a CRD without its spec is that of what a pool or Cluster refers to.
// The evaluation refuses that deletion by itself, and stored approvals are for the CRD.
func definesParts(crd *Outcome, outcomes []*Outcome) bool {
	if crd.GroupKind != manifest.CRD || len(crd.Old) == 0 || crd.Old[0].Find("spec").Exists() {
		return false
	}

	isInstance := func(part kinds.Part) bool { return manifest.Defines(crd.Old[0], part.GroupKind) }
	return slices.ContainsFunc(outcomes, func(o *Outcome) bool {
		return len(o.Old) > 0 && slices.ContainsFunc(kinds.Parts(o.Old[0]), isInstance)
	})
}

// extend reports whether any outcome has changed.
func (d deletions) extend(outcomes []*Outcome) (changed bool) {
	for _, o := range outcomes {
		before := o.Action
		d.deleteWithContainer(o)
		for _, m := range o.Base {
			d.deleteWithUnit(o, m.Unit)
		}
		changed = changed || o.Action != before
	}
	return changed
}

// addContainer records a Namespace or the definition of a kind that a controller may delete.
func (d deletions) addContainer(o *Outcome) {
	if len(o.Base) == 0 {
		return
	}
	if !hasController(o.Base[0].Unit) {
		return // kubectl does not prune one that merely left a folder
	}

	switch {
	case manifest.IsNamespace(o.GroupKind) && o.Name != "default":
		d.namespaces[o.Name] = append(d.namespaces[o.Name], o)
	case manifest.DefinesKinds(o.GroupKind):
		group := manifest.DefinedGroup(o.Old[0])
		d.groups[group] = append(d.groups[group], o)
	}
}

// deleteWithContainer gives an existing object the fate of its Namespace, or of the definition of
// its kind, in the same target.
func (d deletions) deleteWithContainer(o *Outcome) {
	if len(o.Old) == 0 {
		return
	}

	ofKind := lists.Filter(d.groups[o.Group], func(c *Outcome) bool { return manifest.Defines(c.Old[0], o.GroupKind) })
	for _, container := range slices.Concat(d.namespaces[o.Namespace], ofKind) {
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

	with := fate{owner.Action, "it is deleted with " + u.String() + ": " + owner.Why}
	if protectionOf(u, o.Old[0], "Delete") == doubtful {
		with = fate{MayDelete, with.why + needsNewerArgoCD("Delete")}
	}
	if with.action > o.Action {
		o.escalate(with)
		o.WithContainer = false
	}
}

// definitionOf finds the deletion of a unit that the repository still defines.
func (d deletions) definitionOf(u *target.Unit) *Outcome {
	if u.Definition == nil || u.Peer == nil {
		return nil
	}

	ref := u.Definition.Reference()
	if own := d.definitions[definition{ref, u}]; own != nil && own.WithContainer {
		return own // the unit delivers itself
	}
	return d.definitions[definition{ref, u.Owner}]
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
