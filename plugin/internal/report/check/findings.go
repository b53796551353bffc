package check

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// RuleGroup holds the findings of one rule, with the same severity. Many Clusters repeat the same
// finding, so a report shows only an example of each cause.
type RuleGroup []*model.Finding

// RuleGroups groups the findings by rule, for a report that shows the cause of each rollout elsewhere.
func RuleGroups(d *Check) []RuleGroup { return groupByRule(d.shortenedFindings()) }

func groupByRule(findings []*model.Finding) []RuleGroup {
	type key struct {
		rule       string
		severity   model.Severity
		suppressed bool
		approved   bool
	}
	groups := lists.GroupBy(RuleGroup(findings), func(f *model.Finding) key {
		return key{f.Rule, f.Severity, f.Suppressed != nil, model.IsSuppressedBy(f, model.ByApproval)}
	})
	slices.SortStableFunc(groups, func(a, b RuleGroup) int { return a[0].Severity.Rank() - b[0].Severity.Rank() })
	return groups
}

// repeatsListedRollouts reports whether the findings only repeat rollouts that the report lists anyway.
func (g RuleGroup) repeatsListedRollouts() bool {
	return gate.Approvable(g[0].Rule) || g[0].Rule == "rollout/stale-approval" || g[0].Severity == model.Info
}

// FirstBlocks returns as many blocks as it takes to reach --limit findings, and counts the findings of the others.
func (g RuleGroup) FirstBlocks(style display.Style) (blocks []document.Block, omitted int) {
	shown := 0
	for _, b := range document.Blocks(g, style) {
		if style.Limit > 0 && shown >= style.Limit {
			break
		}
		blocks, shown = append(blocks, b), shown+len(b)
	}
	return blocks, len(g) - shown
}

// Examples picks up to limit findings, preferring different causes. Limit 0 picks all.
func (g RuleGroup) Examples(limit int) []*model.Finding {
	if limit == 0 || len(g) <= min(limit, 2) { // "and 1 more" would save nothing
		return g
	}
	out := g.firstOfEachCause()
	out = out[:min(len(out), limit)]

	// If there are fewer causes than the limit, further findings fill the room.
	for _, f := range g {
		isListedElsewhere := g.repeatsListedRollouts() && f.Object != nil
		if len(out) >= limit || isListedElsewhere {
			break
		}
		if !slices.Contains(out, f) {
			out = append(out, f)
		}
	}
	return out
}

// firstOfEachCause keeps one finding for each field that is at fault. Paths that differ only in a number,
// such as machineDeployments[0].version and machineDeployments[1].version, count as one field.
func (g RuleGroup) firstOfEachCause() []*model.Finding {
	// A fleet repeats the same few fields, so exact duplicates are dropped before the slower comparison.
	return g.firstOfEach(fieldOrTopic).firstOfEach(pathWithoutNumbers)
}

func fieldOrTopic(f *model.Finding) string { return cmp.Or(f.Field, f.About) }

func pathWithoutNumbers(f *model.Finding) string {
	firstWord, _, _ := strings.Cut(fieldOrTopic(f), " ")
	return strings.Map(withoutDigits, firstWord)
}

func (g RuleGroup) firstOfEach(keyOf func(*model.Finding) string) RuleGroup {
	return lists.Map(lists.GroupBy(g, keyOf), func(same RuleGroup) *model.Finding { return same[0] })
}

func withoutDigits(r rune) rune {
	if r >= '0' && r <= '9' {
		return -1
	}
	return r
}
