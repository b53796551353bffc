package fn

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// skewRules check that Kubernetes versions fit together. They need no base (previous state).
var skewRules = []string{
	"pin/skew", "pin/above-control-plane", "pin/max-minor-skew", "pin/legacy-kubelet-skew", "topology/skew-pinned-worker",
	"pin/nodepool-skew", "pin/nodepool-above-cluster", "rollout/plain-skew",
}

func isSkewRule(id string) bool { return slices.Contains(skewRules, id) }

// passesWithoutBase reports whether the version pins and skew were checked and are valid, and only the
// prediction of rollouts is missing, for lack of a base.
func (c *invocation) passesWithoutBase(doc *report.Check) bool {
	if doc.RequireComplete {
		return false
	}
	if !c.settings.Evaluates("topology") || !c.settings.Evaluates("nodepool") {
		return false
	}

	// The missing base must be the only gap (unchecked part) in the prediction of rollouts, whatever
	// its extent. Any other gap means that pools are missing or unreadable.
	record := coverage.Of(doc)
	gaps := slices.Concat(record.Gaps(coverage.Rollouts, coverage.Subject), record.Gaps(coverage.Rollouts, coverage.Part), record.Gaps(coverage.Rollouts, coverage.Whole))
	if len(gaps) != 1 || !checkrun.LacksBase(gaps[0]) {
		return false
	}

	// A skew finding counts even if it is suppressed.
	return !slices.ContainsFunc(doc.Findings(), func(f *model.Finding) bool { return f.Severity == model.Error || isSkewRule(f.Rule) })
}

// verdictWithoutBase returns the verdict for a run that passesWithoutBase, and the notes that must
// still be listed.
func verdictWithoutBase(doc *report.Check) (verdict string, notes []model.NotEvaluated) {
	otherNotes := slices.DeleteFunc(slices.Clone(doc.NotEvaluated()), checkrun.LacksBase)
	important, routine := evidence.Fold(otherNotes, doc.NodePools)

	passedText := "pins and skew hold"
	if slices.ContainsFunc(otherNotes, mayHideSkew) || lacksControlPlane(doc) {
		passedText += " as far as the build shows"
	}

	parts := []string{passedText, "rollouts need a base", coverage.Of(doc).Without(coverage.Rollouts).Caveat(), routineText(routine)}
	parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" })
	return strings.Join(parts, "; "), important
}

// mayHideSkew reports whether a note may mean that some versions were not compared.
func mayHideSkew(n model.NotEvaluated) bool {
	return n.ID == "placeholder" || slices.ContainsFunc(n.Rules, isSkewRule)
}

// lacksControlPlane reports whether the build has workers without the control plane that their
// skew is measured from, or no pool at all.
func lacksControlPlane(doc *report.Check) bool {
	if len(doc.Rollouts)+len(doc.NodePools) == 0 {
		return true
	}

	hasControlPlane := map[[2]string]bool{}
	for _, r := range doc.Rollouts {
		if strings.HasSuffix(r.Kind, "ControlPlane") {
			hasControlPlane[[2]string{r.Namespace, r.Cluster}] = true
		}
	}

	for _, r := range doc.Rollouts {
		isWorker := r.Kind == "MachineDeployment" || r.Kind == "MachinePool"
		isOutsideTopology := isWorker && r.Pool == ""
		if isOutsideTopology && !hasControlPlane[[2]string{r.Namespace, r.Cluster}] {
			return true
		}
	}
	return false
}
