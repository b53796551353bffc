package provider

import (
	"reflect"
	"slices"
	"strings"
	"time"
)

// These fields have the same path for every provider after normalization; see contract.yaml.
const (
	templateRefField = "machineTemplate.spec.infrastructureRef"
	poolVersionField = "MachinePool.version"
)

// Change is a changed field that affects machines, or may.
type Change struct {
	Path string
	// From and To are nil where the field is absent. They may be secret.
	From, To any
	Effect   Effect
	Topic    Topic
}

// IgnoredEdit is a changed field that the provider accepts, but does not apply to existing machines.
type IgnoredEdit struct {
	Path  string
	Until Occasion
	// Note says why, as a clause.
	Note string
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

// Verdict is what a change does to existing machines.
type Verdict struct {
	// Effect is the strongest effect of any field, in the order Replace, InPlace, Unknown, None.
	Effect Effect
	// Changes are the changed fields that decide Effect and Due.
	Changes []Change
	// Due is the future time of a rollout that the change schedules.
	Due time.Time
	// OnDelete is true if machines are replaced only when someone deletes them.
	OnDelete bool
	// ManualReason says why the controller does not start a rollout by itself, if it does not.
	ManualReason string
	// Ignored are the edits that no machine gets, not even by the rollout that Effect describes.
	Ignored []IgnoredEdit
}

// Rolls reports whether machines are replaced or disrupted.
func (v Verdict) Rolls() bool { return v.Effect == Replace || v.Effect == InPlace }

// Covers reports whether v has every change that other has.
func (v Verdict) Covers(other Verdict) bool {
	return !slices.ContainsFunc(other.Changes, func(want Change) bool {
		return !slices.ContainsFunc(v.Changes, func(c Change) bool { return c.Path == want.Path && reflect.DeepEqual(c.To, want.To) })
	})
}

// Compare returns what a change of a provider's object does to machines that match the old state. It
// looks up each changed field in k, which describes the provider's controller as data.
func (k *Kind) Compare(old, changed State, now time.Time) Verdict {
	if k.predates(changed.Object) { // the API version is older than the description
		return k.contract.Compare(old, changed, now)
	}
	vars := variables{self: k.normalize(changed), oldSelf: k.normalize(old), cluster: old.Cluster, name: stringAt(changed.Object, "metadata.name")}
	vars.poolAnnotations, _ = valueAt(changed.MachinePool, "metadata.annotations").(Object)

	verdict := k.compareFields(old.Object, changed.Object, vars, now)
	verdict.Changes = append(verdict.Changes, k.unknownClusterChanges(old, changed)...)
	verdict.Effect = strongestEffect(verdict.Changes)
	verdict.OnDelete = k.OnDelete(changed.Object)

	// Once a rollout is certain, doubtful fields no longer matter, and the edits that waited for one are applied.
	if verdict.Rolls() {
		verdict.Changes = slices.DeleteFunc(verdict.Changes, func(c Change) bool { return c.Effect == Unknown })
		verdict.Ignored = slices.DeleteFunc(verdict.Ignored, func(e IgnoredEdit) bool { return e.Until == NextRollout })
	}
	if verdict.Effect != None {
		verdict.ManualReason = k.manualReplacementReason(vars)
	}
	return verdict
}

// compareFields classifies each field that differs between the normalized specs in vars. The result has
// only Changes, Ignored and Due.
func (k *Kind) compareFields(old, changed Object, vars variables, now time.Time) Verdict {
	var verdict Verdict
	for _, d := range k.diff(nil, vars.oldSelf, vars.self) {
		rule := k.ruleFor(d, vars)
		c := Change{Path: d.path.format(k.root()), From: d.from, To: d.to, Effect: rule.Effect, Topic: topicOf(d.path)}
		// A webhook may have filled in a field that only the cluster's object has.
		mayBeDefault := d.to == nil && valueAt(old, "metadata.resourceVersion") != nil
		switch {
		case rule.IgnoredUntil != "" && !mayBeDefault:
			verdict.Ignored = append(verdict.Ignored, IgnoredEdit{Path: c.Path, Until: rule.IgnoredUntil, Note: rule.Note})
		case c.Effect == None: // dropped below
		case c.Effect == Scheduled:
			c.Topic = Schedule
			c.Effect, verdict.Due = effectOfRolloutTime(d, parseTime(valueAt(old, "metadata.creationTimestamp")), now)
		case (d.from == nil || d.to == nil) && !k.canConvert(old, changed):
			c.Effect = Unknown // the field may only have been renamed
		}
		if c.Effect != None {
			verdict.Changes = append(verdict.Changes, c)
		}
	}
	return verdict
}

func strongestEffect(changes []Change) Effect {
	for _, effect := range []Effect{Replace, InPlace, Unknown} {
		if slices.ContainsFunc(changes, func(c Change) bool { return c.Effect == effect }) {
			return effect
		}
	}
	return None
}

// manualReplacementReason returns why the provider leaves the replacement to the user, or "" if it does not.
func (k *Kind) manualReplacementReason(vars variables) string {
	for _, check := range k.ManualReplacementChecks {
		if check.applies(vars) {
			return check.Message
		}
	}
	return ""
}

// ruleFor returns the first rule that covers a changed field, or one with the effect Unknown.
// The kind's own rules come before those of the generic Cluster API contract. A known field that only
// goes between absent and empty has no effect.
func (k *Kind) ruleFor(d difference, vars variables) Rule {
	for _, layer := range k.ownAndContract() {
		for _, rule := range layer.Effects {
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

// Fields lists the fields below a prefix that have the given effect, including their names in other API
// versions.
func (k *Kind) Fields(effect Effect, prefix string) []string {
	var out []string
	for _, rule := range k.Effects {
		for _, field := range rule.Fields {
			for _, alias := range k.aliases(field) {
				if name, ok := strings.CutPrefix(alias, prefix); ok && rule.Effect == effect {
					out = append(out, name)
				}
			}
		}
	}
	return out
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

// effectOfRolloutTime returns what an edit of a field such as rolloutAfter does, and the time of a
// future rollout. Machines are assumed to date from created, or from the old rollout time if that has passed.
func effectOfRolloutTime(d difference, created, now time.Time) (Effect, time.Time) {
	from, to := parseTime(d.from), parseTime(d.to)
	machinesAreOlder := to.After(created) && (to.After(from) || from.After(now))
	switch {
	case to.IsZero() && !isZero(d.to): // not a timestamp
		return Unknown, time.Time{}
	case to.After(now) && !to.Equal(from): // a new time in the future
		return Scheduled, to.UTC()
	case !to.After(now) && machinesAreOlder:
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

// OnDelete reports whether a control plane keeps its machines until someone deletes them.
func (k *Kind) OnDelete(controlPlane Object) bool {
	return slices.ContainsFunc(k.ownAndContract(), func(layer *Kind) bool {
		return layer.Strategy != "" && stringAt(controlPlane, "spec."+layer.Strategy) == "OnDelete"
	})
}

// FixedImage returns the field that names a pool's image both before and after a change. It is empty if
// the provider looks the image up by version.
func (k *Kind) FixedImage(old, changed Object) string {
	field := "spec." + k.ImageField
	if k.ImageField == "" || valueAt(old, field) == nil || valueAt(changed, field) == nil {
		return ""
	}
	return field
}

// FollowsBootstrapConfig reports whether editing a pool's bootstrap configuration
// replaces its instances.
func (k *Kind) FollowsBootstrapConfig(pool Object) bool {
	spec := k.normalize(State{Object: pool})
	return k.ruleFor(difference{path: path{{name: "BootstrapConfig"}}}, variables{self: spec, oldSelf: spec}).Effect == Replace
}

// Sensitive reports whether a field of a kind, or of that kind's template, may hold a secret.
func Sensitive(group, kind, field string) bool {
	k, ok := Lookup(group, strings.TrimSuffix(kind, "Template"))
	return ok && slices.ContainsFunc(k.Sensitive, func(name string) bool { return strings.Contains(field, "."+name) })
}
