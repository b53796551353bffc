package provider

import (
	"maps"
	"slices"
)

// Immutable lists the fields whose update admission refuses. If several of Always, OnceSet, WhileSet and
// Except cover a field, the longest path decides.
type Immutable struct {
	// Always cannot be changed, set or removed.
	Always []string `json:"always"`
	// OnceSet can be set, but then not changed or removed. A section is judged as a whole, so it cannot
	// gain a key once it has one. "" and 0 count as not set, unless the field is a pointer.
	OnceSet []string `json:"onceSet"`
	// WhileSet can be set and removed, but cannot go from one value to another. This fits a CEL transition
	// rule on an optional field. A section is judged as a whole.
	WhileSet []string `json:"whileSet"`
	// Except can be edited, although a parent is immutable.
	Except []string `json:"except"`
	// ExceptWhen lists fields that can be edited if a condition is true, whichever list has them or a field below
	// them. Each message completes "An edit is accepted".
	ExceptWhen []Check `json:"exceptWhen"`
	// TemplateMetadata is true if spec.template.metadata of a template cannot be edited either.
	TemplateMetadata bool `json:"templateMetadata"`

	// Computed are the defaults that a webhook derives from other fields, in the order in which it does so.
	Computed []Computed `json:"computed"`
	// Defaulted have a default that is random, or that differs between releases, so setting or removing
	// one may be accepted. Name the field itself: its parent would hide the refusal of every other field below it.
	Defaulted []string `json:"defaulted"`
	// FilledIn are written by the provider's controller, like the ID of a network that it creates. Adding
	// one to a manifest is refused only if the stored object has another value. The paths have no "*".
	FilledIn []string `json:"filledIn"`
	// Pointers lists, by API version, all immutable fields in which the webhook tells an empty value from
	// an absent one, apart from those in Kind.Nullable. In an API version that is not listed, and for any
	// list, an edit between absent and empty may be refused.
	Pointers map[string][]string `json:"pointers"`
	// Quantities are the immutable quantities that are not in Kind.Quantities.
	Quantities ComparedQuantities `json:"quantities"`

	// MutableFields and MutableVersions can be edited in some releases of the provider.
	MutableFields   []string `json:"mutableFields"`
	MutableVersions []string `json:"mutableVersions"`
	// MutableWhen lists fields that a conversion ignores if a condition is true, so that only older releases refuse
	// their edit. Each message completes "Newer releases ignore the field".
	MutableWhen []Check `json:"mutableWhen"`
}

func (i Immutable) fields() []string { return slices.Concat(i.Always, i.OnceSet, i.WhileSet) }

// IsFullyImmutable reports whether the kind is a template of which the provider refuses every edit.
func (k *Kind) IsFullyImmutable() bool {
	return k.Role == RoleTemplate && slices.Contains(k.Immutable.Always, "*") && len(k.Immutable.Except) == 0
}

// mutability names the list of Immutable that decides about a field.
type mutability int

const (
	mutable mutability = iota
	alwaysImmutable
	immutableOnceSet
	immutableWhileSet
)

// mutabilityOf returns the mutability of the field at p, and the listed field that decides it, which is p or one of
// its parents.
func (i Immutable) mutabilityOf(p path) (mutability, path) {
	classes := map[mutability][]string{mutable: i.Except, alwaysImmutable: i.Always, immutableOnceSet: i.OnceSet, immutableWhileSet: i.WhileSet}
	for length := len(p); length > 0; length-- {
		// alwaysImmutable comes last, so that a named field wins over "*".
		for _, class := range []mutability{mutable, immutableWhileSet, immutableOnceSet, alwaysImmutable} {
			if p[:length].isOneOf(classes[class]) {
				return class, p[:length]
			}
		}
	}
	return mutable, nil
}

// editAnswer is what admission does with one difference.
type editAnswer int

const (
	acceptedEdit editAnswer = iota
	refusedEdit
	// possiblyNoEdit is a difference that a conversion or the server probably made, and not the user.
	possiblyNoEdit

	// The other answers depend on something that the input does not show.
	dependsOnDefault
	dependsOnController
	dependsOnRelease
	dependsOnDecoding
	dependsOnConversion
)

var doubtReasons = map[editAnswer]string{
	dependsOnDefault:    "the field is immutable, so the edit is accepted only if the value equals the default that the provider fills in",
	dependsOnController: "the field is immutable once it is set, and the provider's controller may have stored another value",
	dependsOnRelease:    "the field is immutable in some releases of the provider",
	dependsOnDecoding:   "the field is immutable, and the provider may tell an empty value from an absent one",
	dependsOnConversion: "the field is immutable, but the two API versions may write the same value differently",
}

// judgeEdit says whether admission refuses one difference between the specs.
func (k *Kind) judgeEdit(d difference, r request, specs admittedSpecs) editAnswer {
	answer := k.judgeEditInOneVersion(d, r, specs)
	switch {
	case answer == acceptedEdit:
		return answer
	case k.enforcesImmutability(r):
		if r.origin == fromCluster && d.to == nil && answer != refusedEdit { // The server may have set the field.
			return possiblyNoEdit
		}
		return answer
	case apiVersion(r.old) == apiVersion(r.changed):
		return dependsOnRelease
	case d.addsOrRemovesField():
		return possiblyNoEdit // the other API version may have renamed the field
	}
	return dependsOnConversion
}

func (k *Kind) judgeEditInOneVersion(d difference, r request, specs admittedSpecs) editAnswer {
	i := k.Immutable
	class, listed := i.mutabilityOf(d.path)
	if class == mutable {
		return acceptedEdit
	}

	pointers := k.pointersIn(r.changed)
	wasSet, isSet := listed.isSetIn(specs.old, pointers), listed.isSetIn(specs.changed, pointers)
	isForbidden := class == alwaysImmutable || wasSet && (class == immutableOnceSet || isSet)
	mayBeDefault := d.addsOrRemovesField() && (d.path.within(i.Defaulted...) || d.path.within(specs.unknownDefaults...))
	// Only a stored object shows that a field is really absent.
	mayHaveStoredValue := d.from == nil && !isZero(d.to) && !r.oldIsStored()

	switch {
	case mayHaveStoredValue && d.path.within(i.FilledIn...) && (class == alwaysImmutable || !wasSet):
		return dependsOnController
	case mayHaveStoredValue && mayBeDefault && class == immutableOnceSet:
		return dependsOnDefault
	case !isForbidden, k.decodesAlike(d, r.changed), i.Quantities.areEqual(d):
		return acceptedEdit
	case d.absentVersusEmpty:
		return dependsOnDecoding
	case mayBeDefault:
		return dependsOnDefault
	case d.path.within(i.MutableFields...), anyCovers(i.MutableWhen, d.path, r.variables(specs)):
		return dependsOnRelease
	}
	return refusedEdit
}

// KnowsPointers reports whether the description lists all pointers in the API version of o. If it does
// not, Admit overlooks an empty section that is added or removed, which the provider may refuse.
func (k *Kind) KnowsPointers(o Object) bool {
	_, isListed := k.Immutable.Pointers[apiVersion(o)]
	return isListed
}

// pointersIn returns the fields that admission tells from absent ones even if they are empty.
func (k *Kind) pointersIn(o Object) []string {
	return slices.Concat(k.Nullable, k.Immutable.Pointers[apiVersion(o)])
}

func (k *Kind) admissionDiffer(r request) differ {
	return differ{
		nullable: k.Nullable, pointers: k.Immutable.Pointers[apiVersion(r.changed)], quantities: k.Quantities,
		// A conversion or a controller may drop an empty list, so it is an edit only between two manifests.
		seesEmptyLists: !r.oldIsStored() && apiVersion(r.old) == apiVersion(r.changed),
	}
}

// decodesAlike reports whether the webhook is known to read both sides of a difference in o as the same zero value.
func (k *Kind) decodesAlike(d difference, o Object) bool {
	_, _, isList := bothAs[[]any](d.from, d.to) // Go tells an empty slice from nil, unless a conversion drops it
	return d.absentVersusEmpty && k.KnowsPointers(o) && !isList
}

// ReadsAlike reports whether the provider reads two objects as the same. Unlike Equivalent, it is also true
// if one of them spells out a zero value, for which Cluster API would rotate a ClusterClass's template.
func (k *Kind) ReadsAlike(a, b Object) bool {
	if len(k.DoubtChecks) > 0 && len(k.Admit(a, b).Doubts) > 0 {
		return false
	}
	if k.Equivalent(a, b) {
		return true
	}
	if !k.KnowsPointers(b) || !k.IsFullyImmutable() || apiVersion(a) != apiVersion(b) {
		return false
	}
	differences := k.admissionDiffer(request{old: a, changed: b}).diff(nil, k.normalize(State{Object: a}), k.normalize(State{Object: b}))
	return !slices.ContainsFunc(differences, func(d difference) bool { return !k.decodesAlike(d, b) })
}

// isSetIn reports whether a spec sets the field. A section such as {host: "", port: 0} is not set.
func (p path) isSetIn(spec Object, pointers []string) bool {
	value := p.valueIn(spec)
	if value == nil {
		return false
	}
	if p.isOneOf(pointers) {
		return true
	}
	if section, isSection := value.(Object); isSection {
		keys := slices.Collect(maps.Keys(section))
		return slices.ContainsFunc(keys, func(key string) bool { return p.with(step{name: key}).isSetIn(spec, pointers) })
	}
	return value == false || !isZero(value)
}
