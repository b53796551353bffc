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

// AdmitGenerated is Admit for an object that Cluster API generates from a ClusterClass.
func (k *Kind) AdmitGenerated(old, changed Object) Admission {
	return k.admit(old, changed, slices.DeleteFunc(slices.Clone(k.RefusalChecks), func(c Check) bool { return c.ManifestOnly }))
}

// admit checks the kind's immutable fields, and then the checks, which restate the provider's other
// validations in CEL.
func (k *Kind) admit(old, changed Object, checks []Check) Admission {
	var out Admission
	isUpdate := old != nil
	newSpec := k.normalize(State{Object: changed})
	oldSpec := newSpec
	if isUpdate {
		oldSpec = k.normalize(State{Object: old})
		out = k.admitUpdate(oldSpec, newSpec)
		if !k.enforcesImmutability(old, changed) {
			out = out.withRefusalsInDoubt()
		}
	}

	// Nothing is refused for an API version that the description does not cover.
	isClusterInfrastructure := k.Role == RoleCluster // such as an AWSCluster
	clusterCannotBeConverted := isUpdate && isClusterInfrastructure && !k.canConvert(old, changed)
	if k.hasTooOldAPIVersion(changed) || clusterCannotBeConverted {
		return out.withRefusalsInDoubt()
	}

	// A check's CEL condition is true if the provider refuses the object. self and oldSelf are only the specs, so
	// the variable cluster, which has no other use in admission, carries the whole old object.
	name := stringAt(changed, "metadata.name")
	ofChange := variables{self: newSpec, oldSelf: oldSpec, cluster: old, name: name}
	ofOldObject := variables{self: oldSpec, oldSelf: oldSpec, name: name}
	for _, c := range checks {
		if refuses := c.applies(ofChange); !refuses {
			continue
		}
		if isUpdate && c.applies(ofOldObject) {
			continue // the old object was admitted, so the installed release lacks this check
		}
		out.Refusals = append(out.Refusals, Refusal{k.root() + "." + c.Field, c.Message})
	}
	return out
}

// withRefusalsInDoubt turns "refused" into "may be refused".
func (a Admission) withRefusalsInDoubt() Admission {
	return Admission{Uncertain: a.Uncertain || len(a.Refusals) > 0}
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

// admitUpdate refuses edits of immutable fields.
func (k *Kind) admitUpdate(oldSpec, newSpec Object) (out Admission) {
	for _, d := range k.diff(nil, oldSpec, newSpec) {
		switch {
		case !k.Immutable.forbidsEdit(d): // the field is mutable
		case k.Immutable.mayStillAccept(d):
			out.Uncertain = true
		case k.Role == RoleTemplate: // one refusal is enough, since the remedy is the same for every field
			return Admission{Refusals: []Refusal{{d.path.format(k.root()), "field is immutable: create a template with a new name and refer to it"}}}
		default:
			out.Refusals = append(out.Refusals, Refusal{d.path.format(k.root()), "field is immutable"})
		}
	}
	return out
}

// mayStillAccept reports whether the provider may see no edit of an immutable field, or may allow it.
func (i Immutable) mayStillAccept(d difference) bool {
	mayEqualDefault := d.addsOrRemovesField() && d.path.within(i.Defaulted...)
	mutableInSomeReleases := d.path.within(i.MutableFields...)
	return d.absentVersusEmpty || mayEqualDefault || mutableInSomeReleases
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
