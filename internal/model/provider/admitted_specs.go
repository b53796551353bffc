package provider

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Computed is a default that a webhook derives from other fields. For example, the resource group of an
// AzureCluster is named after the object:
//
//	{field: resourceGroup, value: object.metadata.name}
//
// The default is unknown if When is false, or if Value fails, as it does for the name of an object that is
// generated from a ClusterClass. The field is then treated like those in Immutable.Defaulted.
type Computed struct {
	// Field has no "*". A parent whose name ends in "?" is not created.
	Field string `json:"field"`
	// Value is a CEL expression that gives a string. It and When can read self and object.
	Value *Condition `json:"value"`
	When  *Condition `json:"when"`
}

// admittedSpecs are the two specs that a validating webhook compares. They are equal on create.
type admittedSpecs struct {
	old, changed Object
	// unknownDefaults are the computed fields whose default cannot be told from the input.
	unknownDefaults []string
}

// admittedSpecs normalizes the specs of a request, and adds the fields that the server has in them.
func (k *Kind) admittedSpecs(r request) admittedSpecs {
	changed := k.normalize(State{Object: r.changed})
	if r.old == nil {
		return admittedSpecs{old: changed, changed: changed}
	}
	out := admittedSpecs{old: k.normalize(State{Object: r.old}), changed: changed}

	if r.origin == fromCluster {
		for _, field := range k.Immutable.FilledIn {
			out.keepIfOmitted(field)
		}
	}
	for _, c := range k.Immutable.Computed {
		field := strings.ReplaceAll(c.Field, "?", "")
		// An apply keeps a default that no manifest has set, even if the fields that it came from change.
		oldMayBeDefault := valueAt(out.old, field) == nil || r.origin == fromCluster
		isKept := oldMayBeDefault && valueAt(out.changed, field) == nil
		isKnown := c.fill(out.old, r.old)
		if isKept {
			out.keepIfOmitted(c.Field)
		} else {
			isKnown = c.fill(out.changed, r.changed) && isKnown
		}
		if !isKnown {
			out.unknownDefaults = append(out.unknownDefaults, field)
		}
	}

	// The checks compare values as they are, so equal quantities need the same spelling.
	out.old, out.changed = k.withCanonicalQuantities(out.old), k.withCanonicalQuantities(out.changed)
	return out
}

// keepIfOmitted copies a field of the old spec to the new one, unless that has the field.
func (s admittedSpecs) keepIfOmitted(field string) {
	updateField(s.changed, splitField(field), func(current any) any {
		if current != nil {
			return current
		}
		return clone(valueAt(s.old, strings.ReplaceAll(field, "?", "")))
	})
}

// fill writes the default into the spec of an object. It returns false if the spec needs an unknown default.
func (c Computed) fill(spec, object Object) bool {
	isKnown := true
	updateField(spec, splitField(c.Field), func(current any) any {
		if current != nil && current != "" {
			return current
		}
		vars := variables{self: spec, object: object}
		applies, _ := c.When.evaluate(vars) // an error counts as false
		value := c.Value.text(vars)
		if !applies || value == "" || model.ContainsVariable(value) {
			isKnown = false
			return nil
		}
		return value
	})
	return isKnown
}
