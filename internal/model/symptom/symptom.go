// Package symptom keeps one mistake in a pool module from being reported twice: as a cause in its
// source, and as a wrong result of running it.
package symptom

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ExplainedBy has, for a rule about a result, the rules that name its cause.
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

// sameFact are the causes that say all that their symptom would, so their severity stands.
var sameFact = []string{"output/provider-id-format", "pool/domains-unused"}

// Symptom is a finding that is held back while a report shows one of its causes.
type Symptom struct {
	Finding model.Finding
	Causes  []model.Finding
}

// Split takes the symptoms out of the findings of one module.
func Split(findings []model.Finding) (shown []model.Finding, held []Symptom) {
	for _, f := range findings {
		causes := lists.Filter(findings, func(cause model.Finding) bool { return explains(cause, f) })
		if len(causes) == 0 {
			shown = append(shown, f)
		} else {
			held = append(held, Symptom{Finding: f, Causes: causes})
		}
	}
	return shown, held
}

// Behind finds the symptoms that Split took out, by running their rules again.
func Behind[T any](shown []model.Finding, rules []model.Rule[T], in T) []Symptom {
	if !slices.ContainsFunc(shown, isCause) {
		return nil
	}

	rules = lists.Filter(rules, func(r model.Rule[T]) bool { return ExplainedBy[r.ID] != nil })
	results := model.Run(rules, in).Findings
	if len(results) == 0 {
		return nil
	}

	others := lists.Filter(shown, func(f model.Finding) bool { return ExplainedBy[f.Rule] == nil })
	_, held := Split(slices.Concat(others, results))
	return held
}

func isCause(f model.Finding) bool {
	for _, causes := range ExplainedBy {
		if slices.Contains(causes, f.Rule) {
			return true
		}
	}
	return false
}

// explains is false for a milder finding, or a run would pass because it has more findings.
func explains(cause, f model.Finding) bool {
	if !slices.Contains(ExplainedBy[f.Rule], cause.Rule) {
		return false
	}
	if slices.Contains(sameFact, cause.Rule) {
		return true
	}
	return cause.Severity.Rank() <= f.Severity.Rank()
}

// Released is the finding once all its causes are accepted. It may show a second mistake, but is
// only an info: a suppression of the first must go on passing.
func (s Symptom) Released() model.Finding {
	f := s.Finding
	f.Severity = model.Info
	f.Message += " (this may follow from an accepted finding)"
	return f
}
