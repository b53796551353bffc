package live

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// RefusedKinds says which kinds of a cluster could not be read, and what is
// missing without them.
func RefusedKinds(s *model.Snapshot) []model.NotEvaluated {
	kinds := lists.Filter(s.Problems(), func(p model.Problem) bool { return p.Evidence != "" })
	return lists.Map(kinds, func(p model.Problem) model.NotEvaluated {
		return model.NotEvaluated{ID: p.Evidence, Because: p.Message, How: p.How}
	})
}

// refusable makes a refusal to list NodePools a note: the user may have rights to Cluster API only.
func refusable(r source.Resource) source.Resource {
	if r.Primary {
		r.Primary, r.Evidence = false, "hosted-cluster"
	}
	return r
}

// Refusal finds the refusal to list one of the kinds.
func Refusal(s *model.Snapshot, kinds ...model.GroupKind) (model.Problem, bool) {
	for _, p := range s.Problems() {
		if slices.Contains(kinds, p.Kind) {
			return p, true
		}
	}
	return model.Problem{}, false
}

func refused(s *model.Snapshot, gk model.GroupKind) bool {
	_, ok := Refusal(s, gk)
	return ok
}
