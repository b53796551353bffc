package provider

import "slices"

// Refusal is one reason for which a provider refuses an object. It quotes no value.
type Refusal struct{ Field, Message string }

// Admission is what the provider's webhooks and CRD say about a change, according to the provider's
// description (its YAML file in data/).
type Admission struct {
	Refusals []Refusal
	// Uncertain is true if an immutable field is edited in a way that may be accepted.
	Uncertain bool
}

// Admit returns what the provider's admission says about an object of kind k. old is nil on create.
func (k *Kind) Admit(old, changed Object) Admission { return k.admit(old, changed, k.RefusalChecks) }

// AdmitGenerated validates an object that a topology generates; old is nil on create.
func (k *Kind) AdmitGenerated(old, changed Object) Admission {
	return k.admit(old, changed, slices.DeleteFunc(slices.Clone(k.RefusalChecks), func(c Check) bool { return c.ManifestOnly }))
}

// admit checks the kind's immutable fields, and then the given checks, which are CEL conditions. self
// and oldSelf are the new and the old spec, with defaults and in one spelling.
func (k *Kind) admit(old, changed Object, checks []Check) Admission {
	var out Admission
	self := k.normalize(State{Object: changed})
	oldSelf := self
	if old != nil {
		oldSelf = k.normalize(State{Object: old})
		out = k.admitUpdate(oldSelf, self, k.enforcesImmutability(old, changed))
	}

	// Nothing is refused for an API version that the description does not cover.
	if k.predates(changed) || k.Role == RoleCluster && old != nil && !k.canConvert(old, changed) {
		return Admission{Uncertain: out.Uncertain || len(out.Refusals) > 0}
	}

	name := stringAt(changed, "metadata.name")
	for _, c := range checks {
		// If the old object fails the same check, the installed release of the provider evidently lacks
		// that check.
		failsNow := c.applies(variables{self: self, oldSelf: oldSelf, cluster: old, name: name}) // here, cluster is the whole old object
		if failsNow && (old == nil || !c.applies(variables{self: oldSelf, oldSelf: oldSelf, name: name})) {
			out.Refusals = append(out.Refusals, Refusal{k.root() + "." + c.Field, c.Message})
		}
	}
	return out
}

// enforcesImmutability reports whether a difference in an immutable field is sure to be refused. Between
// API versions it may come from the conversion, and some API versions accept edits.
func (k *Kind) enforcesImmutability(old, changed Object) bool {
	if slices.Contains(k.Immutable.MutableVersions, apiVersion(changed)) {
		return false
	}
	if apiVersion(old) == apiVersion(changed) {
		return true
	}
	return k.Role != RoleTemplate && k.canConvert(old, changed)
}

// admitUpdate refuses edits of immutable fields. If enforced is false, such edits only make the result
// uncertain.
func (k *Kind) admitUpdate(oldSelf, self Object, enforced bool) (out Admission) {
	for _, d := range k.diff(nil, oldSelf, self) {
		maybeDefault := (d.from == nil || d.to == nil) && d.path.within(k.Immutable.Defaulted...)
		switch {
		case !k.Immutable.forbidsEdit(d): // the field is mutable
		case !enforced || d.absentVersusEmpty || maybeDefault || d.path.within(k.Immutable.MutableFields...): // some releases or defaults accept it
			out.Uncertain = true
		case k.Role == RoleTemplate:
			return Admission{Refusals: []Refusal{{d.path.format(k.root()), "field is immutable: create a template with a new name and refer to it"}}}
		default:
			out.Refusals = append(out.Refusals, Refusal{d.path.format(k.root()), "field is immutable"})
		}
	}
	return out
}

func (i Immutable) forbidsEdit(d difference) bool {
	wasSet, isSet := d.from != nil && d.from != "", d.to != nil && d.to != ""
	switch {
	case d.path.within(i.Always...):
		return true
	case !wasSet:
		return false
	case d.path.within(i.OnceSet...):
		return true
	}
	return isSet && d.path.within(i.WhileSet...)
}

func (i Immutable) fields() []string { return slices.Concat(i.Always, i.OnceSet, i.WhileSet) }

// IsFullyImmutable reports whether the provider refuses every edit of this kind.
func (k *Kind) IsFullyImmutable() bool { return slices.Contains(k.Immutable.Always, "*") }
