package provider

import (
	"slices"
	"time"
)

// These fields have the same path for every provider after normalization; see contract.yaml.
const (
	templateRefField = "machineTemplate.spec.infrastructureRef"
	poolVersionField = "MachinePool.version"
	annotationsField = "Annotations"
)

// Compare predicts what an edit of a control plane or MachinePool does to its existing machines. It looks
// up each changed field in k, which describes the provider's controller. For a KThreesControlPlane, an
// edit of version gives Replace, one of remediationStrategy None, and one of an unlisted field Unknown.
func (k *Kind) Compare(old, changed State, now time.Time) Verdict {
	if k.hasTooOldAPIVersion(changed.Object) {
		// Only what Cluster API requires of every provider is known.
		return k.contract.Compare(old, changed, now)
	}
	// vars are what the CEL conditions in k can read. As in a CRD's rules, self is new and oldSelf is old.
	vars := variables{
		self: k.comparedFields(changed), oldSelf: k.comparedFields(old), cluster: old.Cluster,
		name: stringAt(changed.Object, "metadata.name"),
	}
	vars.poolAnnotations, _ = valueAt(changed.MachinePool, "metadata.annotations").(Object)

	verdict := k.compareFields(old.Object, changed.Object, vars, now)
	verdict.Changes = slices.Concat(verdict.Changes, k.addedEmptyLists(changed.Object, vars), k.unknownClusterChanges(old, changed))
	verdict.Effect = strongestEffect(verdict.Changes)
	if hold, isEnded := k.endedHold(old, changed); isEnded && verdict.Effect == None {
		verdict.Changes = append(verdict.Changes, Change{Path: hold.Field, Effect: Unknown, Topic: Bootstrap})
		verdict.Effect, verdict.EndedHold = Unknown, hold.Message
	}
	verdict.OnDelete = k.OnDelete(changed.Object)

	// Once a rollout is certain, doubtful fields no longer matter, and the edits that waited for one are applied.
	if verdict.Rolls() {
		verdict.Changes = slices.DeleteFunc(verdict.Changes, func(c Change) bool { return c.Effect == Unknown })
		verdict.Ignored = slices.DeleteFunc(verdict.Ignored, func(e IgnoredEdit) bool { return e.Until == NextRollout })
	}
	if verdict.Effect != None {
		verdict.ManualReason = k.holdIn(vars).Message
	}
	return verdict
}

// comparedFields returns the normalized spec, with the annotations that the controller reads.
func (k *Kind) comparedFields(s State) Object {
	fields := k.normalize(s)
	for _, key := range k.Annotations {
		if value, _ := annotation(s.Object, key); value != "" {
			setField(fields, joinFields(annotationsField, key), value)
		}
	}
	return fields
}

// addedEmptyLists finds an edit such as `strategicPatches: []`, which changes nothing on a machine, and yet may
// keep every Machine from matching its control plane.
func (k *Kind) addedEmptyLists(changed Object, vars variables) []Change {
	if len(k.KeepsEmptyLists) == 0 || !slices.Contains(k.storageVersions(), apiVersion(changed)) {
		return nil
	}
	var changes []Change
	for _, d := range (differ{seesEmptyLists: true}).diff(nil, vars.oldSelf, vars.self) {
		if items, isList := d.to.([]any); isList && len(items) == 0 && d.from == nil && d.path.within(k.KeepsEmptyLists...) {
			changes = append(changes, Change{
				Path: d.path.format(k.root()), To: d.to, Effect: Unknown, Topic: Bootstrap,
				Advice: "omit the empty list; if the API server stores it, no Machine matches it, and the provider replaces the machines without end",
			})
		}
	}
	return changes
}

func (k *Kind) storageVersions() []string {
	if len(k.StorageVersions) > 0 {
		return k.StorageVersions
	}
	return k.Versions[len(k.Versions)-1:]
}

// compareFields classifies each field that differs between the normalized specs in vars. The result has
// only Changes, Ignored and Due.
func (k *Kind) compareFields(old, changed Object, vars variables, now time.Time) Verdict {
	var verdict Verdict
	for _, d := range k.diff(nil, vars.oldSelf, vars.self) {
		rule := k.ruleFor(d, vars)
		c := Change{Path: d.path.format(k.root()), From: d.from, To: d.to, Effect: rule.Effect, Topic: topicOf(d.path), Advice: rule.Advice}
		// A field that a live object has and the manifest lacks may be a webhook's default, and no edit.
		oldIsLive := valueAt(old, "metadata.resourceVersion") != nil
		mayBeDefault := oldIsLive && d.to == nil
		providerDefersEdit := rule.IgnoredUntil != "" // for example, until the next rollout
		switch {
		case providerDefersEdit && !mayBeDefault:
			verdict.Ignored = append(verdict.Ignored, IgnoredEdit{Path: c.Path, Until: rule.IgnoredUntil, Note: rule.Note})
		case c.Effect == None: // dropped below
		case c.Effect == Scheduled:
			c.Topic = Schedule
			c.Effect, verdict.Due = effectOfRolloutTime(d, parseTime(valueAt(old, "metadata.creationTimestamp")), now)
		case d.addsOrRemovesField() && !k.canConvert(old, changed):
			c.Effect = Unknown // the other API version may only have renamed the field
		}
		if c.Effect != None {
			verdict.Changes = append(verdict.Changes, c)
		}
	}
	return verdict
}

// Topic is the part of a machine that a change concerns.
type Topic string

// The topics. Bootstrap stands for all other configuration.
const (
	Version   Topic = "version"
	Template  Topic = "template"
	Schedule  Topic = "schedule"
	Bootstrap Topic = "bootstrap"
)

func strongestEffect(changes []Change) Effect {
	for _, effect := range []Effect{Replace, InPlace, Unknown} {
		if slices.ContainsFunc(changes, func(c Change) bool { return c.Effect == effect }) {
			return effect
		}
	}
	return None
}

// ManualReplacementReason returns why the provider leaves the replacement of a MachinePool's outdated instances
// to the user, or "" if it does not.
func (k *Kind) ManualReplacementReason(s State) string { return k.holdOf(s).Message }

// endedHold returns the hold on replacements that a change ends. Those that waited may then start.
func (k *Kind) endedHold(old, changed State) (_ Check, isEnded bool) {
	hold := k.holdOf(old)
	return hold, hold.Message != "" && k.holdOf(changed).Message == ""
}

func (k *Kind) holdOf(s State) Check {
	if len(k.ManualReplacementChecks) == 0 {
		return Check{}
	}
	spec := k.comparedFields(s)
	vars := variables{self: spec, oldSelf: spec}
	vars.poolAnnotations, _ = valueAt(s.MachinePool, "metadata.annotations").(Object)
	return k.holdIn(vars)
}

// holdIn returns the check by which the provider leaves the replacement to the user. It is empty if there is none.
func (k *Kind) holdIn(vars variables) Check {
	for _, check := range k.ManualReplacementChecks {
		if check.applies(vars) {
			return check
		}
	}
	return Check{}
}

// ruleFor returns the first rule that covers a changed field, or one with the effect Unknown.
// The kind's own rules come before those of the generic Cluster API contract. A known field that only
// goes between absent and empty has no effect.
func (k *Kind) ruleFor(d difference, vars variables) Rule {
	for _, description := range k.ownAndContract() {
		for _, rule := range description.Effects {
			if !d.path.within(rule.Fields...) {
				continue
			}
			if d.absentVersusEmpty {
				return Rule{Effect: None}
			}
			matches, err := rule.When.evaluate(vars)
			if err != nil {
				return Rule{Effect: Unknown}
			}
			if matches {
				return rule
			}
		}
	}
	if d.absentVersusEmpty && d.path.within(k.Immutable.fields()...) {
		return Rule{Effect: None}
	}
	return Rule{Effect: Unknown}
}

// canConvert reports whether the API versions of two objects can be compared.
func (k *Kind) canConvert(a, b Object) bool {
	from, to := apiVersion(a), apiVersion(b)
	return from == to || slices.Contains(k.Versions, from) && slices.Contains(k.Versions, to)
}

func topicOf(p path) Topic {
	switch {
	case p.within("version", poolVersionField):
		return Version
	case p.within(templateRefField):
		return Template
	}
	return Bootstrap
}

// effectOfRolloutTime judges an edit of a field such as rolloutAfter, which replaces the machines that are
// older than its time. For a future time, it also returns that time.
func effectOfRolloutTime(d difference, created, now time.Time) (Effect, time.Time) {
	from, to := parseTime(d.from), parseTime(d.to)
	// The machines date from the object's creation, or from the old rollout time if that has passed.
	machinesCreated := created
	if !from.After(now) && from.After(created) { // The old time has passed, and lies after the creation.
		machinesCreated = from
	}
	isInFuture := to.After(now)
	switch {
	case to.IsZero() && !isZero(d.to): // not a timestamp
		return Unknown, time.Time{}
	case isInFuture && !to.Equal(from):
		return Scheduled, to.UTC()
	case !isInFuture && machinesCreated.Before(to):
		return Replace, time.Time{}
	}
	return None, time.Time{}
}

// parseTime returns the zero time for anything but a timestamp.
func parseTime(value any) time.Time {
	s, _ := value.(string)
	t, _ := time.Parse(time.RFC3339, s)
	return t
}
