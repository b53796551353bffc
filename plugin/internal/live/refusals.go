package live

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// RefusedKinds returns a "not evaluated" note for each kind that could not be read from the cluster.
func RefusedKinds(s *model.Snapshot) []model.NotEvaluated {
	kinds := lists.Filter(s.Problems(), func(p model.Problem) bool { return p.Evidence != "" })
	return lists.Map(kinds, func(p model.Problem) model.NotEvaluated {
		return model.NotEvaluated{ID: p.Evidence, Because: p.Message, How: p.How}
	})
}

// allowRefusal turns a refusal to list NodePools into a note, since the user may have rights only to
// Cluster API.
func allowRefusal(r source.Resource) source.Resource {
	if r.Primary {
		r.Primary, r.Evidence = false, "hosted-cluster"
	}
	return r
}

// Refusal finds the refusal to list one of the kinds.
func Refusal(s *model.Snapshot, kinds ...model.GroupKind) (model.Problem, bool) {
	return lists.Find(s.Problems(), func(p model.Problem) bool { return slices.Contains(kinds, p.Kind) })
}

func wasRefused(s *model.Snapshot, gk model.GroupKind) bool {
	_, ok := Refusal(s, gk)
	return ok
}
