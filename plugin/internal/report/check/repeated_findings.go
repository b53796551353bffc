package check

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// withoutCoveredFindings leaves out each finding that another covers. That one then names its rule, which the user
// needs for a suppression. JSON and the exit code still count both.
func withoutCoveredFindings(findings []*model.Finding) []*model.Finding {
	type place struct {
		object                model.ObjectRef
		rule, subject, folder string
	}
	placeOf := func(f *model.Finding, rule string) place { return place{f.Object.Key(), rule, f.Subject, f.Folder} }
	shown := map[place]*model.Finding{}
	for _, f := range findings {
		if f.Suppressed == nil {
			shown[placeOf(f, f.Rule)] = f
		}
	}

	coveredRules := map[*model.Finding][]string{}
	remaining := lists.Filter(findings, func(f *model.Finding) bool {
		cover := shown[placeOf(f, f.CoveredBy)]
		if cover == nil || f.Suppressed != nil || cover.Severity != f.Severity {
			return true
		}
		coveredRules[cover] = append(coveredRules[cover], f.Rule)
		return false
	})
	return lists.Map(remaining, func(f *model.Finding) *model.Finding {
		if len(coveredRules[f]) == 0 {
			return f
		}
		both := *f
		both.Message += ". This is also reported as " + lists.JoinWithAnd(lists.Distinct(coveredRules[f]))
		return &both
	})
}

// withoutRepeatedReasons shortens a warning that ends in the same reason as the gate's error about its object.
func withoutRepeatedReasons(findings []*model.Finding) []*model.Finding {
	reasonOfError := map[model.ObjectRef]string{}
	for _, f := range findings {
		if isUnknownRolloutFinding(f) && f.Suppressed == nil && f.Object != nil {
			reasonOfError[f.Object.Key()] = f.RepeatedNote
		}
	}
	return lists.Map(findings, func(f *model.Finding) *model.Finding {
		if f.Severity != model.Warning || f.Statement == "" || f.RepeatedNote == "" || !strings.HasSuffix(reasonOfError[f.Object.Key()], f.RepeatedNote) {
			return f
		}
		short := *f
		short.Message = f.Statement
		return &short
	})
}
