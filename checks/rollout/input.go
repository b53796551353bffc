package rollout

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Input is what a check compares.
type Input = compare.Input

// Reads reports whether objects of the kind can matter to the verdicts, so that
// sources need not keep others.
func Reads(gk model.GroupKind) bool { return compare.Reads(gk) }

// Misplaced reports whether objects belong to a kind that matters, although their group
// says otherwise.
func Misplaced(gk model.GroupKind) bool { return compare.Misplaced(gk) }

// References are the objects that the verdicts about the input rest on and that the base lacks,
// such as templates. A source that reads a cluster fetches them by name.
func References(desired, base *model.Snapshot) []model.Reference {
	return compare.References(desired, base)
}

// Removed finds what owns machines in the base and is no longer in the input, where
// both are the same files.
func Removed(desired, base *model.Snapshot) []*model.Object { return compare.Removed(desired, base) }

// Gone finds the classes and templates of the base that are no longer in the input,
// where both are the same files.
func Gone(desired, base *model.Snapshot) []*model.Object { return compare.Gone(desired, base) }

// Class is the ClusterClass of a Cluster, as far as a snapshot has it.
func Class(cluster *model.Object, s *model.Snapshot) (class *model.Object, ok bool) {
	return compare.Class(cluster, s)
}
