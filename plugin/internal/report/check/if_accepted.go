package check

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// The command that accepts a refusal also approves what the edit then does. A report shows that in its
// verdict, and in sections such as this:
//
//	Deleted if you accept the error: 5 machines in 1 pool
//	  where: prod/shop: jobs (5)
//
// Formats that have only findings, such as SARIF, show it in the advice that has the command.

const ifAcceptedText = "if you accept the error"

// Parts returns a report and the report of what follows if its errors are accepted, if it has one. Secrets
// must be masked in both.
func Parts(d *Check) []*Check {
	if d.ifAccepted == nil {
		return []*Check{d}
	}
	return []*Check{d, d.ifAccepted}
}

// consequences is what happens to machines only if the user accepts the errors. It is usually empty.
type consequences struct {
	impact      Impact
	effects     nodePoolEffects
	scaledDown  []rollout.Rollout
	unevaluated []evaluate.Change
	// areAdditional is true if some pools roll or are deleted despite the errors.
	areAdditional bool
}

func (d *Check) consequences() consequences {
	if d.ifAccepted == nil {
		return consequences{}
	}
	pools := d.ifAccepted.pools()
	c := consequences{impact: impactOf(pools), effects: nodePoolEffectsOf(pools), unevaluated: d.ifAccepted.Changes}
	c.areAdditional = slices.ContainsFunc(d.pools(), func(p verdict.Pool) bool { return p.Replaces() })
	for _, p := range pools {
		if hasGatedScaleDown(*p.Rollout) || p.ScaledDown > 0 {
			c.scaledDown = append(c.scaledDown, *p.Rollout)
		}
	}
	return c
}

// clause returns a text such as "if you accept the error, the change deletes 5 machines in 1 pool", or "".
func (c consequences) clause(describePools func([]rollout.Rollout) string) string {
	var effects []string
	unknown := c.impact[rollout.Unknown]
	for _, outcome := range []struct {
		verb  string
		pools []rollout.Rollout
	}{
		{"deletes ", c.impact[Deleted]},
		{"may delete ", lists.Filter(unknown, mayBeDeleted)},
		{"rolls ", c.impact[rollout.Yes]},
		{"later rolls ", c.impact[Later]},
		{"may roll ", slices.DeleteFunc(slices.Clone(unknown), mayBeDeleted)},
	} {
		if len(outcome.pools) > 0 {
			effects = append(effects, outcome.verb+describePools(outcome.pools))
		}
	}
	if len(c.scaledDown) > 0 {
		effects = append(effects, "scales down "+display.SomeOf(c.scaledDown, shownExamples, fullName))
	}
	if len(c.unevaluated) > 0 {
		effects = append(effects, "may roll machines through "+display.SomeOf(c.unevaluated, shownExamples, evaluate.Change.Title))
	}
	if len(effects) == 0 {
		return ""
	}
	if c.areAdditional {
		effects[0] = "also " + effects[0]
	}
	return ifAcceptedText + ", the change " + display.Clean(strings.Join(effects, ", and "))
}

// sentence returns the clause as a sentence, or "".
func (c consequences) sentence() string { return display.Sentence(c.clause(MachinesAndPoolsText)) }

// Sections lists the affected pools by outcome and cause. A refused pool that SectionsIfAccepted
// lists, or whose Cluster only stalls, is not listed here, unless there is a cause to give for its refusal.
func (v *Verdict) Sections(limit int) []Section {
	nameOf := func(r rollout.Rollout) string { return r.Kind + " " + fullName(r) }
	listedIfAccepted := map[string]bool{}
	for _, pools := range v.ifAccepted.impact {
		for _, r := range pools {
			listedIfAccepted[nameOf(r)] = true
		}
	}

	impact := maps.Clone(v.Impact)
	impact[rollout.Refused] = lists.Filter(impact[rollout.Refused], func(r rollout.Rollout) bool {
		_, onlyStalls := v.refused.stalled[OwnerName(r)]
		return r.Why != "" || len(r.Because) > 0 || !listedIfAccepted[nameOf(r)] && !onlyStalls
	})
	sections := largestSections(impact.sections(v.nodePoolEffects), limit)
	if len(v.gatedScaleDowns) > 0 {
		sections = append(sections, Section{Pools: v.gatedScaleDowns, isScaleDown: true})
		slices.SortStableFunc(sections, compareHarm)
	}
	for i := range sections {
		sections[i].pending = v.pending
	}
	return sections
}

// SectionsIfAccepted is like Sections, for what follows if the user accepts the errors.
func (v *Verdict) SectionsIfAccepted(limit int) (shown []Section, remarks []string) {
	c := v.ifAccepted
	sections := c.impact.sections(c.effects)
	for i := range sections {
		sections[i].heading += " " + ifAcceptedText
	}
	shown = largestSections(sections, limit)

	if len(c.scaledDown) > 0 {
		pools := display.FirstFew(lists.Map(c.scaledDown, nameWithReduction), limit)
		remarks = append(remarks, "Scaled down "+ifAcceptedText+": "+strings.Join(pools, ", ")+".")
	}
	if len(c.unevaluated) > 0 {
		reasons := lists.Map(c.unevaluated, func(change evaluate.Change) string {
			return display.JoinNonEmpty(" in ", change.Title(), change.Target) + ": " + change.Reason
		})
		remarks = append(remarks, "Unknown "+ifAcceptedText+": "+strings.Join(display.FirstFew(reasons, limit), "; ")+".")
	}
	return shown, remarks
}

func nameWithReduction(r rollout.Rollout) string {
	switch {
	case hasUnreadableSize(r):
		return fullName(r) + " to a size that cannot be read"
	case hasGatedScaleDown(r):
		return fullName(r) + " to " + display.Count(*r.GatedScaleDown.To, "machine")
	}
	return fullName(r) + " by " + display.Count(r.ScaledDown, "machine")
}

// setIfAccepted records the consequences, and adds them to the advice of each refusal that can be accepted.
func (d *Check) setIfAccepted(r *evaluate.Result) {
	d.ifAccepted = &Check{Rollouts: r.Rollouts, NodePools: r.NodePools, Changes: r.Changes}
	consequence := model.Remedy{Kind: model.RemedyConsequence, Text: d.consequences().clause(namesOrExamples)}

	d.Result.Findings = lists.Map(d.Result.Findings, func(f model.Finding) model.Finding {
		if evaluate.OffersToAcceptRefusal(f) {
			offer := slices.IndexFunc(f.Fix.Remedies, func(r model.Remedy) bool { return r.Kind == model.RemedyAssumption })
			f.Fix = withRemedies(f.Fix, slices.Insert(slices.Clone(f.Fix.Remedies), offer, consequence))
		}
		return f
	})
}

func namesOrExamples(pools []rollout.Rollout) string {
	if len(pools) > maxListed {
		return MachinesAndPoolsText(pools) + ", such as " + namesWithSizes(pools[:shownExamples])
	}
	return namesWithSizes(pools)
}

func withRemedies(fix *model.Fix, remedies []model.Remedy) *model.Fix {
	reworded := model.NewFix(remedies...)
	reworded.Edits = fix.Edits
	return reworded
}
