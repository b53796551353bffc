// Package references finds the objects that reference a bootstrap Secret. The page of a NodePool and the
// page of a Secret both use it, so that they cannot disagree.
package references

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// referringKinds are those whose objects can name a bootstrap Secret.
var referringKinds = []model.GroupKind{
	{Group: wellknown.ClusterAPIGroup, Kind: "MachineDeployment"},
	{Group: wellknown.ClusterAPIGroup, Kind: "MachineSet"},
	model.MachineKind,
}

// Search is what the input shows about the references to some Secrets.
type Search struct {
	// Referrers are the objects that name one of the Secrets. A repeated object is listed once for each
	// copy that does, because any copy may be the current one.
	Referrers []*model.Object
	// IncompleteKinds are the kinds of which the input may lack objects, and so references.
	IncompleteKinds []model.GroupKind
	// HasDuplicateKeys is true if one of the searched objects has a YAML key twice, so that it is not
	// certain what that object references.
	HasDuplicateKeys bool
}

// Find searches the whole namespace, because a machine of another pool can be given any Secret.
func Find(input *model.Snapshot, namespace string, secretNames ...string) Search {
	var search Search
	for _, kind := range referringKinds {
		if !input.Complete(kind, namespace) {
			search.IncompleteKinds = append(search.IncompleteKinds, kind)
		}
	}

	for _, o := range possibleReferrers(input, namespace) {
		if len(o.Duplicates) > 0 {
			search.HasDuplicateKeys = true
		}
		if slices.Contains(secretNames, bootstrapSecretName(o)) {
			search.Referrers = append(search.Referrers, o)
		}
	}
	return search
}

func bootstrapSecretName(o *model.Object) string {
	spec := o.Find("spec")
	if o.GroupKind() != model.MachineKind {
		spec = spec.Find("template", "spec")
	}
	return spec.Find("bootstrap", "dataSecretName").Text()
}

// possibleReferrers returns the objects of the namespace, followed by their repeated copies.
func possibleReferrers(input *model.Snapshot, namespace string) []*model.Object {
	var objects []*model.Object
	for _, kind := range referringKinds {
		objects = append(objects, input.List(kind, namespace)...)
	}

	for _, repeat := range input.Repeats() {
		o := repeat.Dropped
		if o.Namespace == namespace && slices.Contains(referringKinds, o.GroupKind()) {
			objects = append(objects, o)
		}
	}
	return objects
}
