package evidence

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Routine are the "not evaluated" notes that do not affect the verdict. A report counts them in one line.
type Routine []model.NotEvaluated

// NeedCluster counts the notes that reading the cluster would resolve.
func (r Routine) NeedCluster() int {
	count := 0
	for _, n := range r {
		if urgencyOf(n) == routineNeedsCluster {
			count++
		}
	}
	return count
}

// Fold separates the notes that a report shows in full from the routine ones, which it only counts. That the
// running version of a control plane is unknown, for example, is routine in a check without a cluster.
func Fold(notes []model.NotEvaluated, pools []predict.Change) (shown []model.NotEvaluated, routine Routine) {
	// Any note about a NodePool with an unknown verdict may explain that verdict, so it is shown.
	unknown := map[model.ObjectRef]bool{}
	for _, pool := range pools {
		if pool.Rolls == nodepool.Unknown {
			unknown[model.ObjectRef{Kind: "NodePool", Namespace: pool.Namespace, Name: pool.Name}] = true
		}
	}

	for _, n := range notes {
		if urgencyOf(n) == needsAttention || unknown[n.Object.Key()] {
			shown = append(shown, n)
		} else {
			routine = append(routine, n)
		}
	}
	return shown, routine
}

func urgencyOf(n model.NotEvaluated) urgency {
	switch {
	case n.InvalidBase:
		return needsAttention
	case len(n.Rules) == 0:
		// The note is about the whole run, such as a read that the cluster refused.
		return needsAttention
	case slices.ContainsFunc(n.Rules, diagnosesNodePool):
		// These rules run only on request, and share note IDs with the rules about a change.
		return needsAttention
	}
	kind, _ := Named(n.ID)
	return kind.urgency
}

func diagnosesNodePool(rule string) bool { return strings.HasPrefix(rule, "nodepool/") }

// NotInFindings drops the notes whose text a finding has too, in its RepeatedNote, so that a report does not say
// it twice. Such a note names the finding's object, or no object, or begins with the finding's file and line.
func NotInFindings(notes []model.NotEvaluated, findings []*model.Finding, formatPosition func(model.Position) string) []model.NotEvaluated {
	type noteKey struct {
		object  model.ObjectRef
		because string
	}
	repeated := map[noteKey]bool{}
	for _, f := range findings {
		if f.RepeatedNote == "" || f.Suppressed != nil {
			continue
		}
		repeated[noteKey{object: f.Object.Key(), because: f.RepeatedNote}] = true
		repeated[noteKey{because: f.RepeatedNote}] = true
		repeated[noteKey{because: formatPosition(f.Position) + ": " + f.RepeatedNote}] = true
	}
	return lists.Filter(notes, func(n model.NotEvaluated) bool { return !repeated[noteKey{n.Object.Key(), n.Because}] })
}
