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

// skewRules say whether the versions of one revision fit together.
var skewRules = []string{
	"pin/skew", "pin/above-control-plane", "pin/max-minor-skew", "pin/legacy-kubelet-skew", "topology/skew-pinned-worker",
	"pin/nodepool-skew", "pin/nodepool-above-cluster", "rollout/plain-skew",
}

func isSkewRule(id string) bool { return slices.Contains(skewRules, id) }

// holdsWithoutBase reports whether pins and skew were checked and hold, so that only the rollouts are open.
func (c *fnCall) holdsWithoutBase(doc *report.Check) bool {
	if doc.RequireComplete {
		return false
	}
	if !c.settings.Evaluates("topology") || !c.settings.Evaluates("nodepool") {
		return false
	}

	// Any other gap means that there are no pools, or that some could not be read.
	record := coverage.Of(doc)
	gaps := slices.Concat(record.Gaps(coverage.Rollouts, coverage.Subject), record.Gaps(coverage.Rollouts, coverage.Part), record.Gaps(coverage.Rollouts, coverage.Whole))
	if len(gaps) != 1 || !checkrun.LacksBase(gaps[0]) {
		return false
	}

	// A finding that somebody accepted does not hold either.
	return !slices.ContainsFunc(doc.Findings(), func(f *model.Finding) bool { return f.Severity == model.Error || isSkewRule(f.Rule) })
}

// plainPass puts the missing base and the routine notes into the verdict, and returns the other notes.
func plainPass(doc *report.Check) (verdict string, notes []model.NotEvaluated) {
	open := slices.DeleteFunc(slices.Clone(doc.NotEvaluated()), checkrun.LacksBase)
	important, routine := evidence.Fold(open, doc.NodePools)

	holds := "pins and skew hold"
	if slices.ContainsFunc(open, mayHideSkew) || lacksControlPlane(doc) {
		holds += " as far as the build shows"
	}

	parts := []string{holds, "rollouts need a base", coverage.Of(doc).Without(coverage.Rollouts).Caveat(), routineText(routine)}
	parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" })
	return strings.Join(parts, "; "), important
}

// mayHideSkew reports whether a note may stand for versions that were not compared.
func mayHideSkew(n model.NotEvaluated) bool {
	return n.ID == "placeholder" || slices.ContainsFunc(n.Rules, isSkewRule)
}

// lacksControlPlane reports whether the build has workers without the control plane that their
// skew is measured from, or no pool at all.
func lacksControlPlane(doc *report.Check) bool {
	if len(doc.Rollouts)+len(doc.NodePools) == 0 {
		return true
	}

	hasPlane := map[[2]string]bool{}
	for _, r := range doc.Rollouts {
		if strings.HasSuffix(r.Kind, "ControlPlane") {
			hasPlane[[2]string{r.Namespace, r.Cluster}] = true
		}
	}

	for _, r := range doc.Rollouts {
		isWorker := r.Kind == "MachineDeployment" || r.Kind == "MachinePool"
		isPlain := isWorker && r.Pool == ""
		if isPlain && !hasPlane[[2]string{r.Namespace, r.Cluster}] {
			return true
		}
	}
	return false
}
