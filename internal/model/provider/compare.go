package provider

import (
	"reflect"
	"slices"
	"strings"
	"time"
)

// Fields that contract.yaml gives the same path for every provider.
const (
	templateRef = "machineTemplate.spec.infrastructureRef"
	poolVersion = "MachinePool.version"
)

// Change is a changed field that affects machines, or may.
type Change struct {
	Path string
	// From and To are nil where the field is absent. They may be secret.
	From, To any
	Effect   Effect
	Topic    Topic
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
	// Effect is Replace, InPlace, Unknown or None: the first that any field has.
	Effect Effect
	// Changes are the fields that decide Effect and Due.
	Changes []Change
	// Due is the future time of a rollout that the change schedules.
	Due time.Time
	// OnDelete is true if machines are replaced only when someone deletes them.
	OnDelete bool
	// Manual says why the controller does not start a rollout by itself, if it does not.
	Manual string
}

// Rolls reports whether machines are replaced or disrupted.
func (v Verdict) Rolls() bool { return v.Effect == Replace || v.Effect == InPlace }

// Covers reports whether v has every change that other has.
func (v Verdict) Covers(other Verdict) bool {
	return !slices.ContainsFunc(other.Changes, func(want Change) bool {
		return !slices.ContainsFunc(v.Changes, func(c Change) bool { return c.Path == want.Path && reflect.DeepEqual(c.To, want.To) })
	})
}

// Compare evaluates a change for machines that match the old state.
func (k *Kind) Compare(old, changed State, now time.Time) Verdict {
	if k.predates(changed.Object) {
		return k.contract.Compare(old, changed, now)
	}
	vars := variables{self: k.normalize(changed), oldSelf: k.normalize(old), cluster: old.Cluster, name: text(changed.Object, "metadata.name")}
	v := Verdict{Effect: None, OnDelete: k.OnDelete(changed.Object)}
	for _, d := range k.diff(nil, vars.oldSelf, vars.self) {
		c := Change{Path: d.path.below(k.root()), From: d.from, To: d.to, Effect: k.effect(d, vars), Topic: topic(d.path)}
		switch {
		case c.Effect == None:
		case c.Effect == Scheduled:
			c.Topic = Schedule
			c.Effect, v.Due = schedule(d, parseTime(get(old.Object, "metadata.creationTimestamp")), now)
		case (d.from == nil || d.to == nil) && !k.converts(old.Object, changed.Object):
			c.Effect = Unknown // the field may only have been renamed
		}
		if c.Effect != None {
			v.Changes = append(v.Changes, c)
		}
	}
	v.Changes = append(v.Changes, k.unknownClusterChanges(old, changed)...)
	for _, effect := range []Effect{Unknown, InPlace, Replace} {
		if slices.ContainsFunc(v.Changes, func(c Change) bool { return c.Effect == effect }) {
			v.Effect = effect
		}
	}
	if v.Rolls() {
		v.Changes = slices.DeleteFunc(v.Changes, func(c Change) bool { return c.Effect == Unknown })
	}
	if v.Effect != None {
		if i := slices.IndexFunc(k.Manual, func(c Check) bool { return c.fires(vars) }); i >= 0 {
			v.Manual = k.Manual[i].Message
		}
	}
	return v
}

// effect applies the first rule that covers a difference.
func (k *Kind) effect(d difference, vars variables) Effect {
	for _, layer := range k.layers() {
		for _, rule := range layer.Effects {
			if !d.path.within(rule.Fields...) {
				continue
			}
			if d.zero {
				return None
			}
			if holds, err := rule.When.holds(vars); err != nil {
				return Unknown
			} else if holds {
				return rule.Effect
			}
		}
	}
	if d.zero && d.path.within(k.Immutable.fields()...) {
		return None
	}
	return Unknown
}

// Fields lists the fields below a prefix that have an effect, under all their names.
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

// converts reports whether the API versions of two objects can be compared.
func (k *Kind) converts(a, b Object) bool {
	from, to := apiVersion(a), apiVersion(b)
	return from == to || slices.Contains(k.Versions, from) && slices.Contains(k.Versions, to)
}

func topic(p path) Topic {
	switch {
	case p.within("version", poolVersion):
		return Version
	case p.within(templateRef):
		return Template
	}
	return Bootstrap
}

// schedule evaluates a new rollout time. Machines are as old as their owner, or as
// the previous rollout time if that has passed.
func schedule(d difference, created, now time.Time) (Effect, time.Time) {
	from, to := parseTime(d.from), parseTime(d.to)
	switch {
	case to.IsZero() && !isZero(d.to):
		return Unknown, time.Time{}
	case to.After(now) && !to.Equal(from):
		return Scheduled, to.UTC()
	case !to.After(now) && to.After(created) && (to.After(from) || from.After(now)):
		return Replace, time.Time{}
	}
	return None, time.Time{}
}

// parseTime returns the zero time for anything but a timestamp.
func parseTime(v any) time.Time {
	s, _ := v.(string)
	t, _ := time.Parse(time.RFC3339, s)
	return t
}

// OnDelete reports whether a control plane keeps its machines until someone deletes them.
func (k *Kind) OnDelete(plane Object) bool {
	return slices.ContainsFunc(k.layers(), func(layer *Kind) bool {
		return layer.Strategy != "" && text(plane, "spec."+layer.Strategy) == "OnDelete"
	})
}

// FixedImage returns the field by which a pool names its image on both sides. It is
// empty if the provider looks the image up by version.
func (k *Kind) FixedImage(old, changed Object) string {
	field := "spec." + k.Image
	if k.Image == "" || get(old, field) == nil || get(changed, field) == nil {
		return ""
	}
	return field
}

// FollowsBootstrapConfig reports whether editing a pool's bootstrap configuration
// replaces its instances.
func (k *Kind) FollowsBootstrapConfig(pool Object) bool {
	spec := k.normalize(State{Object: pool})
	return k.effect(difference{path: path{{name: "BootstrapConfig"}}}, variables{self: spec, oldSelf: spec}) == Replace
}

// Sensitive reports whether a field of a kind, or of that kind's template, may hold a secret.
func Sensitive(group, kind, field string) bool {
	k, ok := Lookup(group, strings.TrimSuffix(kind, "Template"))
	return ok && slices.ContainsFunc(k.Sensitive, func(name string) bool { return strings.Contains(field, "."+name) })
}
