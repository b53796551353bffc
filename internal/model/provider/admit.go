package provider

import "slices"

// Refusal is one reason for which a provider refuses an object. It quotes no value.
type Refusal struct{ Field, Message string }

// Admission is what the provider's webhooks and CRD say about a change.
type Admission struct {
	Refusals []Refusal
	// Uncertain is true if an immutable field is edited in a way that may be accepted.
	Uncertain bool
}

// Admit validates a manifest; old is nil on create.
func (k *Kind) Admit(old, changed Object) Admission { return k.admit(old, changed, k.Refused) }

// AdmitGenerated validates an object that a topology generates; old is nil on create.
func (k *Kind) AdmitGenerated(old, changed Object) Admission {
	return k.admit(old, changed, slices.DeleteFunc(slices.Clone(k.Refused), func(c Check) bool { return c.ManifestOnly }))
}

func (k *Kind) admit(old, changed Object, refused []Check) Admission {
	var out Admission
	self := k.normalize(State{Object: changed})
	oldSelf := self
	if old != nil {
		oldSelf = k.normalize(State{Object: old})
		convertible := apiVersion(old) == apiVersion(changed) || k.Role != RoleTemplate && k.converts(old, changed)
		out = k.admitUpdate(oldSelf, self, convertible && !slices.Contains(k.Immutable.MutableVersions, apiVersion(changed)))
	}
	if k.predates(changed) || k.Role == RoleCluster && old != nil && !k.converts(old, changed) {
		return Admission{Uncertain: out.Uncertain || len(out.Refusals) > 0}
	}
	name := text(changed, "metadata.name")
	for _, c := range refused {
		// If the base fails the same check, the installed release does not have it.
		if c.fires(variables{self: self, oldSelf: oldSelf, cluster: old, name: name}) && (old == nil || !c.fires(variables{self: oldSelf, oldSelf: oldSelf, name: name})) {
			out.Refusals = append(out.Refusals, Refusal{k.root() + "." + c.Field, c.Message})
		}
	}
	return out
}

// admitUpdate finds edits of immutable fields. Unless enforced, they are only uncertain.
func (k *Kind) admitUpdate(oldSelf, self Object, enforced bool) (out Admission) {
	for _, d := range k.diff(nil, oldSelf, self) {
		maybeDefault := (d.from == nil || d.to == nil) && d.path.within(k.Immutable.Defaulted...)
		switch {
		case !k.Immutable.forbids(d):
		case !enforced || d.zero || maybeDefault || d.path.within(k.Immutable.MutableFields...):
			out.Uncertain = true
		case k.Role == RoleTemplate:
			return Admission{Refusals: []Refusal{{d.path.below(k.root()), "field is immutable: create a template with a new name and refer to it"}}}
		default:
			out.Refusals = append(out.Refusals, Refusal{d.path.below(k.root()), "field is immutable"})
		}
	}
	return out
}

func (i Immutable) forbids(d difference) bool {
	wasSet, isSet := d.from != nil && d.from != "", d.to != nil && d.to != ""
	return d.path.within(i.Always...) || wasSet && (d.path.within(i.OnceSet...) || isSet && d.path.within(i.WhileSet...))
}

func (i Immutable) fields() []string { return slices.Concat(i.Always, i.OnceSet, i.WhileSet) }

// Frozen reports whether the provider refuses every edit.
func (k *Kind) Frozen() bool { return slices.Contains(k.Immutable.Always, "*") }
