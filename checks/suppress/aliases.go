package suppress

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// formerIDs lists, for each renamed or merged rule, the ids that it was released under. Users'
// settings, annotations and baselines still hold them, so entries are never removed.
var formerIDs = map[string][]string{
	"nodepool/formula-only-drift": {"nodepool/formula-changed"},
	"rollout/defined-twice":       {"topology/defined-twice"},
}

// RuleIDs returns the current id of a rule, followed by its former ids.
func RuleIDs(id string) []string { return append([]string{id}, formerIDs[id]...) }

// matchesRule reports whether a pattern selects a rule. A former id must be spelled out:
// a pattern for the rule's former group would silently accept more than it does today.
func matchesRule(pattern, id string) bool {
	return pattern != "" && model.MatchesWildcard(pattern, id) || slices.Contains(formerIDs[id], pattern)
}

// baselineFingerprints returns the fingerprint of a finding under each id of its rule.
func baselineFingerprints(f model.Finding, o *model.Object) []string {
	var out []string
	for _, id := range RuleIDs(f.Rule) {
		f.Rule = id
		out = append(out, baselineFingerprint(&f, o))
	}
	return out
}
