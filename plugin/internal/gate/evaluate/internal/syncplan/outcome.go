// Package syncplan answers questions about an apply.Outcome, which says what a sync by Flux, Argo CD or
// Helm does to one object.
package syncplan

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// LastManifest is the object as it will be, or else as it was. Of several definitions, the rules read the first.
func LastManifest(o *apply.Outcome) *model.Object {
	return cmp.Or(lists.First(o.Desired), lists.First(o.Old))
}

// DefinedDifferently reports whether the definitions of one object disagree.
func DefinedDifferently(definitions []*model.Object) bool {
	return len(definitions) > 1 && len(slices.CompactFunc(slices.Clone(definitions), manifest.Equal)) > 1
}

// Deletes reports whether the sync certainly deletes the object, even to create it again. The outcome may be nil.
func Deletes(o *apply.Outcome) bool { return o != nil && o.Action >= apply.Delete }
