package check

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// failedChecks are the failures of lint and render-version, which are not about rollouts.
type failedChecks struct {
	// texts name each kind of failure once. count is the number of their findings.
	texts []string
	count int
}

// findFailedChecks looks at the findings of the severity that fails the run.
func findFailedChecks(findings []*model.Finding, severity model.Severity) failedChecks {
	var out failedChecks
	for _, f := range findings {
		if f.Suppressed != nil || f.Severity != severity {
			continue
		}
		if text := failureOf(f.Rule); text != "" {
			out.texts = append(out.texts, text)
			out.count++
		}
	}
	out.texts = lists.SortedUnique(out.texts)
	return out
}

func failureOf(rule string) string {
	if rule == "render/missing-bump" {
		return "rendered output changed without a version bump"
	}
	switch group, _, _ := strings.Cut(rule, "/"); group {
	case "render":
		return "a render version fails its check"
	case "input", "output", "pool", "module":
		return "a pool module fails lint"
	}
	return ""
}
