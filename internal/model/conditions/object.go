package conditions

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// PausedAnnotation stops the reconciliation of a Cluster API object.
const PausedAnnotation = poolspec.PausedAnnotation

// HasStatus is false for the empty values that a generator such as `hypershift create --render` writes.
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

// Generations are those of an object's spec and status. The latter is 0 when not recorded.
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

// Edited is when a manager of a field last wrote an object, zero if not recorded.
func Edited(o *model.Object, path ...string) time.Time {
	var at time.Time
	for _, entry := range o.Find("metadata", "managedFields").Items() {
		written := entry.Find("time").Time()
		if !written.After(at) || entry.Find("subresource").Text() != "" {
			continue
		}

		// The fields are kept as text, so opening them is what costs.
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

// Written is when a subresource was last written, zero if that is not recorded.
func Written(o *model.Object, subresource string) time.Time {
	var at time.Time
	for _, entry := range o.Find("metadata", "managedFields").Items() {
		if t := entry.Find("time").Time(); entry.Find("subresource").Text() == subresource && t.After(at) {
			at = t
		}
	}
	return at
}

// Failure reads the fields in which a controller says that it has given up. The result has no type.
func Failure(o *model.Object) (Condition, bool) {
	for _, path := range StatusPaths {
		status := o.Find(path...)
		if message := status.Find("failureMessage"); message.Text() != "" {
			return Condition{Reason: status.Find("failureReason").Text(), Message: mask.Message(message.Text()), Value: message}, true
		}
	}
	return Condition{}, false
}

// Error reads the fields in which hosts and address claims report an error. Unlike a Failure,
// it is retried.
func Error(o *model.Object) (Condition, bool) {
	for _, status := range []model.Value{o.Find("status"), o.Find("spec", "status")} {
		if message := status.Find("errorMessage"); message.Text() != "" {
			return Condition{Reason: status.Find("errorType").Text(), Message: mask.Message(message.Text()), Value: message}, true
		}
	}
	return Condition{}, false
}

// Deleting reports whether an object has a deletion timestamp.
func Deleting(o *model.Object) bool { return o.Find("metadata", "deletionTimestamp").Exists() }
