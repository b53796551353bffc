// Package symptom keeps one mistake in a Terraform module from being reported twice: as a cause in its
// source code, and as a symptom, the wrong result of evaluating it.
package symptom

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ExplainedBy maps each rule that reports a symptom to the rules that report its possible causes.
var ExplainedBy = map[string][]string{
	"pool/size-mismatch":          {"input/required", "pool/min-max-pin", "pool/autoscaling-bounds", "pool/zero-replicas", "pool/replicas-unused", "pool/ignore-without-scaler"},
	"pool/domains-mismatch":       {"input/required", "pool/domains-unused"},
	"pool/labels-mismatch":        {"input/required", "pool/labels-not-rendered", "pool/bootstrap-stale", "pool/bootstrap-encoding", "pool/bootstrap-parsed"},
	"pool/bootstrap-mismatch":     {"pool/bootstrap-stale", "pool/bootstrap-encoding", "pool/bootstrap-parsed", "pool/bootstrap-ignition", "pool/bootstrap-mime-version"},
	"pool/upgrade-incomplete":     {"pool/version-no-roll", "pool/version-not-delivered"},
	"output/members-mismatch":     {"pool/members-filtered"},
	"output/provider-id-mismatch": {"output/provider-id-format"},
	"output/replicas-mismatch":    {"output/replicas-source", "output/null-literal"},
	"output/health-mismatch":      {"output/health-constant", "output/health-shape", "pool/members-filtered", "output/members-mismatch", "output/invalid-value"},
	"output/invalid-value":        {"output/health-shape", "output/instances-shape"},
}

// causesEqualToSymptom say everything that their symptom would, so they hide it whatever their
// severity.
var causesEqualToSymptom = []string{"output/provider-id-format", "pool/domains-unused"}

// Symptom is a finding that is hidden while a report shows one of its causes.
type Symptom struct {
	Finding model.Finding
	Causes  []model.Finding
}

// Split separates the findings of one module into those to show and the symptoms of those.
func Split(findings []model.Finding) (shown []model.Finding, hidden []Symptom) {
	for _, f := range findings {
		causes := lists.Filter(findings, func(cause model.Finding) bool { return explains(cause, f) })
		if len(causes) == 0 {
			shown = append(shown, f)
		} else {
			hidden = append(hidden, Symptom{Finding: f, Causes: causes})
		}
	}
	return shown, hidden
}

// HiddenBy recovers the symptoms that Split has hidden behind the shown findings. A module's result keeps
// only what is shown, so the rules for symptoms run again on the module, in. They are needed if the user
// suppresses a cause.
func HiddenBy[T any](shown []model.Finding, rules []model.Rule[T], in T) []Symptom {
	if !slices.ContainsFunc(shown, isCause) {
		return nil
	}

	rules = lists.Filter(rules, func(r model.Rule[T]) bool { return ExplainedBy[r.ID] != nil })
	results := model.Run(rules, in).Findings
	if len(results) == 0 {
		return nil
	}

	others := lists.Filter(shown, func(f model.Finding) bool { return ExplainedBy[f.Rule] == nil })
	_, hidden := Split(slices.Concat(others, results))
	return hidden
}

func isCause(f model.Finding) bool {
	for _, causes := range ExplainedBy {
		if slices.Contains(causes, f.Rule) {
			return true
		}
	}
	return false
}

// explains reports whether cause hides f. A less severe finding does not, or an additional warning
// could hide an error and make the run pass.
func explains(cause, f model.Finding) bool {
	if !slices.Contains(ExplainedBy[f.Rule], cause.Rule) {
		return false
	}
	if slices.Contains(causesEqualToSymptom, cause.Rule) {
		return true
	}
	return cause.Severity.Rank() <= f.Severity.Rank()
}

// AsInfo returns the finding to show once all its causes are suppressed. It may reveal a second
// mistake, but is only an info, so that the user's suppression keeps passing.
func (s Symptom) AsInfo() model.Finding {
	f := s.Finding
	f.Severity = model.Info
	f.Message += " (this may be a consequence of a finding that you accepted)"
	return f
}
