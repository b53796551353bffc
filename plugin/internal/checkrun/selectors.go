package checkrun

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// Selector is a flag that limits a run to some objects, such as --namespace.
type Selector struct {
	Flag, Value string
	Matches     func(*model.Object) bool
	// Choices returns the values of the flag that would match an object.
	Choices func(*model.Object) []string
}

// checkSelectors catches a typo in a selector: one that matches no object while it excludes changes. A
// selector that matches any object is trusted, since one team's job must pass when another team's pools
// change.
func (req *Request) checkSelectors(input *wholeInput, evaluation *evaluate.Result, rolloutCoverage *coverage.Entry) error {
	excluded := lists.Filter(evaluation.Changes, func(c evaluate.Change) bool {
		return c.Type == evaluate.Object && c.Disposition == evaluate.Excluded
	})
	controllers := advisory.Changed(evaluation.Findings) // these may roll pools that do not change
	if len(excluded)+len(controllers) == 0 {
		return nil
	}

	for _, s := range req.Selectors {
		found, others, err := input.search(s.Matches)
		if err != nil {
			return err
		}
		if found {
			continue
		}

		problem := fmt.Sprintf("%s %q matches no object", s.Flag, s.Value)
		how := unknownNameAdvice(s.Value, lists.FlatMap(others, s.Choices))
		hiddenChanges := slices.Concat(lists.Map(withoutAuxiliaryKinds(excluded, others), evaluate.Change.Title), controllers)
		switch {
		case len(hiddenChanges) == 0: // only auxiliary kinds change, so a note is enough
		case req.VerdictsOnly:
			return fmt.Errorf("%s, and hides the change of %s: %s", problem, report.Clean(hiddenChanges[0]), how)
		case req.Policy.IsGated():
			return fmt.Errorf("%s, and hides the change of %s from the gate: %s", problem, report.Clean(hiddenChanges[0]), how)
		}
		rolloutCoverage.Missed(model.NotEvaluated{ID: "input", Because: problem, How: how})
	}
	return nil
}

// withoutAuxiliaryKinds drops the changes of health checks, identities and similar kinds.
func withoutAuxiliaryKinds(changes []evaluate.Change, objects []*model.Object) []evaluate.Change {
	auxiliary := map[string]bool{}
	for _, o := range objects {
		if kinds.RoleOf(o.GroupKind()) == kinds.Auxiliary {
			auxiliary[o.Kind] = true
		}
	}
	return lists.Filter(changes, func(c evaluate.Change) bool { return !auxiliary[c.Kind] })
}
