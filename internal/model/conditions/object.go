package conditions

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// HasStatus reports whether a controller has reported anything from which health can be judged. A new
// object in a cluster has no such status yet, so ask Object.Provenance where an object comes from.
func HasStatus(o *model.Object) bool {
	for _, field := range o.Find("status").Fields() {
		switch {
		case len(field.Items()) > 0:
			return true
		case field.IsMap() && len(field.Find("conditions").Items()) > 0:
			return true
		case field.IsScalar() && !slices.Contains([]string{"", "0", "false"}, field.Text()):
			return true
		}
	}
	return false
}

// Generations returns metadata.generation and the observed generation, which is 0 when not recorded.
func Generations(o *model.Object, list List) (spec, observed int) {
	spec, _ = o.Find("metadata", "generation").Int()
	if observed, ok := o.Find("status", "observedGeneration").Int(); ok {
		return spec, observed
	}
	for _, c := range list {
		observed = max(observed, c.ObservedGeneration)
	}
	return spec, observed
}

// FieldEditedAt returns when a manager of the field last wrote the object, according to managedFields, or zero.
func FieldEditedAt(o *model.Object, path ...string) time.Time {
	var at time.Time
	for _, entry := range o.Find("metadata", "managedFields").Items() {
		written := entry.Find("time").Time()
		if !written.After(at) || entry.Find("subresource").Text() != "" {
			continue
		}

		// fieldsV1 is parsed lazily and that is slow, so it is checked last.
		field := entry.Find("fieldsV1")
		for _, key := range path {
			field = field.Find("f:" + key)
		}
		if field.Present() {
			at = written
		}
	}
	return at
}

// SubresourceWrittenAt is when a subresource was last written, zero if that is not recorded.
func SubresourceWrittenAt(o *model.Object, subresource string) time.Time {
	var at time.Time
	for _, entry := range o.Find("metadata", "managedFields").Items() {
		if t := entry.Find("time").Time(); entry.Find("subresource").Text() == subresource && t.After(at) {
			at = t
		}
	}
	return at
}

// TerminalFailure returns failureReason and failureMessage, which mean that the controller has given
// up, as a condition without a type.
func TerminalFailure(o *model.Object) (Condition, bool) {
	for _, path := range StatusPaths {
		status := o.Find(path...)
		if message := status.Find("failureMessage"); message.Text() != "" {
			return Condition{Reason: status.Find("failureReason").Text(), Message: mask.Message(message.Text()), Value: message}, true
		}
	}
	return Condition{}, false
}

// RetriedError returns errorType and errorMessage, with which hosts and address claims report an error
// that is retried.
func RetriedError(o *model.Object) (Condition, bool) {
	for _, status := range []model.Value{o.Find("status"), o.Find("spec", "status")} {
		if message := status.Find("errorMessage"); message.Text() != "" {
			return Condition{Reason: status.Find("errorType").Text(), Message: mask.Message(message.Text()), Value: message}, true
		}
	}
	return Condition{}, false
}

// IsDeleting reports whether an object has a deletion timestamp.
func IsDeleting(o *model.Object) bool { return o.Find("metadata", "deletionTimestamp").Exists() }
