package catalog

import (
	"cmp"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// FixOf returns the advice of a finding or, if it has none, that of its rule.
func FixOf(f *model.Finding) string {
	if f.Fix != nil && f.Fix.Description != "" {
		return f.Fix.Description
	}
	return fixesByRule()[f.Rule]
}

// CompleteFixes gives the advice of its rule to each finding that has none, and is an error or fails the run.
func CompleteFixes(findings []*model.Finding, failsRun func(*model.Finding) bool) {
	for _, f := range findings {
		if (f.Severity != model.Error && !failsRun(f)) || FixOf(f) == "" {
			continue
		}
		fix := *cmp.Or(f.Fix, &model.Fix{}) // Findings may share a Fix.
		fix.Description = FixOf(f)
		f.Fix = &fix
	}
}

var fixesByRule = sync.OnceValue(func() map[string]string {
	fixes := map[string]string{}
	for _, rule := range Rules() {
		fixes[rule.ID] = rule.Fix
	}
	return fixes
})
