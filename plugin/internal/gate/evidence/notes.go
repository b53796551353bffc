package evidence

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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

// Fold separates the routine notes from those to show in full.
func Fold(notes []model.NotEvaluated, pools []predict.Change) (shown []model.NotEvaluated, routine Routine) {
	// Any note about a NodePool with an unknown verdict may explain that verdict, so it is shown.
	unknown := map[model.ObjectRef]bool{}
	for _, pool := range pools {
		if pool.Rolls == nodepool.Unknown {
			unknown[model.ObjectRef{Kind: "NodePool", Namespace: pool.Namespace, Name: pool.Name}] = true
		}
	}

	for _, n := range notes {
		if urgencyOf(n) == needsAttention || unknown[objectKey(n.Object)] {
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

// NotInFindings drops the notes whose whole text is already in a finding of the gate. A note has no
// position, so one about a file begins with the formatted position.
func NotInFindings(notes []model.NotEvaluated, findings []*model.Finding, formatPosition func(model.Position) string) []model.NotEvaluated {
	exact := map[string]bool{} // avoids the substring search where thousands of files are unknown
	messagesByObject := map[model.ObjectRef][]string{}
	for _, f := range findings {
		if !gate.Approvable(f.Rule) || f.Suppressed != nil {
			continue
		}
		withPosition := formatPosition(f.Position) + ": " + f.Message
		exact[f.Message] = true
		exact[withPosition] = true

		object := objectKey(f.Object)
		messagesByObject[object] = append(messagesByObject[object], withPosition)
	}

	var rest []model.NotEvaluated
	for _, n := range notes {
		quotesNote := func(text string) bool { return strings.Contains(text, n.Because) }
		if !exact[n.Because] && !slices.ContainsFunc(messagesByObject[objectKey(n.Object)], quotesNote) {
			rest = append(rest, n)
		}
	}
	return rest
}

func objectKey(o *model.ObjectRef) model.ObjectRef {
	if o == nil {
		return model.ObjectRef{}
	}
	return model.ObjectRef{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}
}
