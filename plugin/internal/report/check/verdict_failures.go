package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// otherFailuresText names what fails the run, unless another clause of the verdict does. A single rule gets its title:
//
//	fails with an error: An object is defined twice (rollout/defined-twice); nothing rolls
func (v *Verdict) otherFailuresText() string {
	if v.run.actual.Status != coverage.Failed {
		return ""
	}
	// The outcome speaks only of the worst severity, so warnings are named only if there is no error.
	failing := v.run.unapprovable
	if errors := lists.Filter(failing, func(f *model.Finding) bool { return f.Severity == model.Error }); len(errors) > 0 {
		failing = errors
	}
	others := lists.Filter(failing, func(f *model.Finding) bool { return !v.hasClauseFor(f) })
	if len(others) == 0 {
		return ""
	}

	rule, isKnown := catalog.Lookup(others[0].Rule)
	if !isKnown || slices.ContainsFunc(others, func(f *model.Finding) bool { return f.Rule != others[0].Rule }) {
		return document.RulesText(others)
	}
	return rule.Title + " (" + rule.ID + ")"
}

// hasClauseFor reports whether the summary describes a finding in its own words, such as "a drain cannot finish".
func (v *Verdict) hasClauseFor(f *model.Finding) bool {
	isError := f.Severity == model.Error
	switch {
	case isError && f.Object != nil && v.refused.all[f.Object.Key()]:
		return true
	case isUnknownRolloutFinding(f):
		return v.unknown.mayRoll()
	case slices.Contains(startRules, f.Rule):
		return isError && slices.ContainsFunc(v.Impact[rollout.Yes], isCausedByChange)
	case f.Rule == healthyRemediatedRule:
		return isError
	}
	return f.Rule == drain.BlockedRule || failureOf(f.Rule) != "" && f.Severity == v.run.severity
}
