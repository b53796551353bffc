package inputfile

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var objectMetaFields = []string{
	"name", "generateName", "namespace", "labels", "annotations", "selfLink", "uid", "resourceVersion", "generation",
	"creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "ownerReferences", "finalizers", "managedFields",
}

// MisplacedInMetadata finds a field that is indented too far, and so became a part of an object's metadata.
// A setting there would be ignored, which can switch the gate off.
func MisplacedInMetadata(object model.Value) (field model.Value, found bool) {
	for key, v := range object.Get("metadata").Fields() {
		if !slices.Contains(objectMetaFields, key) {
			return v, true
		}
		for _, entry := range v.Fields() {
			if entry.IsMap() || entry.IsList() { // A label or annotation is a string.
				return entry, true
			}
		}
	}
	return model.Value{}, false
}
