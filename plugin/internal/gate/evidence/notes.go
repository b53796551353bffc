package evidence

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Routine are notes that do not affect the verdict. A report counts them in one line.
type Routine []model.NotEvaluated

// NeedCluster counts the notes that the state of the cluster would answer.
func (r Routine) NeedCluster() int {
	count := 0
	for _, n := range r {
		if needOf(n) == cluster {
			count++
		}
	}
	return count
}

// Fold separates the routine notes from those to show in full.
func Fold(notes []model.NotEvaluated, pools []predict.Change) (shown []model.NotEvaluated, routine Routine) {
	// The version of its release may be what the verdict of a NodePool lacks.
	unknown := map[model.ObjectRef]bool{}
	for _, pool := range pools {
		if pool.Rolls == nodepool.Unknown {
			unknown[model.ObjectRef{Kind: "NodePool", Namespace: pool.Namespace, Name: pool.Name}] = true
		}
	}

	for _, n := range notes {
		if needOf(n) == attention || unknown[identity(n.Object)] {
			shown = append(shown, n)
		} else {
			routine = append(routine, n)
		}
	}
	return shown, routine
}

func needOf(n model.NotEvaluated) need {
	switch {
	case n.InvalidBase:
		return attention
	case len(n.Rules) == 0:
		// It is about the run, such as a read that the cluster refused.
		return attention
	case slices.ContainsFunc(n.Rules, diagnosesNodePool):
		// Those rules run only on request, and share ids with the rules about a change.
		return attention
	}
	kind, _ := Named(n.ID)
	return kind.needs
}

func diagnosesNodePool(rule string) bool { return strings.HasPrefix(rule, "nodepool/") }

// Unstated leaves out the notes whose whole text is in a finding of the gate. A note has no
// position, so one about a file begins with it, in the form that place gives.
func Unstated(notes []model.NotEvaluated, findings []*model.Finding, place func(model.Position) string) []model.NotEvaluated {
	exact := map[string]bool{} // spares the search where thousands of files are unknown
	stated := map[model.ObjectRef][]string{}
	for _, f := range findings {
		if !gate.Approvable(f.Rule) || f.Suppressed != nil {
			continue
		}
		placed := place(f.Position) + ": " + f.Message
		exact[f.Message] = true
		exact[placed] = true

		object := identity(f.Object)
		stated[object] = append(stated[object], placed)
	}

	var rest []model.NotEvaluated
	for _, n := range notes {
		quotesNote := func(text string) bool { return strings.Contains(text, n.Because) }
		if !exact[n.Because] && !slices.ContainsFunc(stated[identity(n.Object)], quotesNote) {
			rest = append(rest, n)
		}
	}
	return rest
}

func identity(o *model.ObjectRef) model.ObjectRef {
	if o == nil {
		return model.ObjectRef{}
	}
	return model.ObjectRef{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}
}
