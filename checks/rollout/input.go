package rollout

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Input is what a check compares.
type Input = compare.Input

// Reads reports whether objects of the kind can matter to the verdicts, so that
// sources need not keep others.
func Reads(gk model.GroupKind) bool { return compare.IsRelevantKind(gk) }

// Misplaced reports whether a kind has the name of a kind that matters to the verdicts, but the wrong
// API group.
func Misplaced(gk model.GroupKind) bool { return compare.HasWrongGroup(gk) }

// References lists the objects, such as templates, that the verdicts need and the base (the old state)
// lacks. A source that reads a cluster fetches them by name.
func References(desired, base *model.Snapshot) []model.Reference {
	return compare.References(desired, base)
}

// Removed lists the owners of machines that are in base but not in desired. Both snapshots must come
// from the same files.
func Removed(desired, base *model.Snapshot) []*model.Object { return compare.Removed(desired, base) }

// Class returns the ClusterClass of a Cluster, if the snapshot has it.
func Class(cluster *model.Object, s *model.Snapshot) (class *model.Object, ok bool) {
	return compare.Class(cluster, s)
}
