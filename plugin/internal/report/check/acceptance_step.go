package check

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// The fix of an error that may be mistaken ends with the offer to accept it. A report for people leaves the
// correction in the error's block, and makes that offer once:
//
//	Next
//	  Apply the fix for topology/version-downgrade.
//	  The error topology/version-downgrade assumes that the cluster stays as it is now. If you know that the
//	  error is mistaken, accept it:
//	    kubectl rollout-pin approve --base-ref main --reason 'WHY' topology/version-downgrade

// offers returns how to accept each error that is neither accepted nor suppressed yet.
func (d *Check) offers() []evaluate.Offer {
	return lists.Distinct(lists.FilterMap(d.Findings(), func(f *model.Finding) (evaluate.Offer, bool) {
		_, offer, found := evaluate.CutOffer(f)
		return offer, found && f.Suppressed == nil
	}))
}

// acceptanceSteps returns the step that accepts errors as mistaken, if any can be.
func (d *Check) acceptanceSteps(style display.Style) []Step {
	offers := d.offers()
	if len(offers) == 0 {
		return nil
	}

	instruction := "If you know that the error is mistaken, accept it"
	if len(rulesOf(offers)) > 1 {
		instruction = "If you know that an error is mistaken, accept it with the command for its rule"
	}

	// The command of a preflight names its objects, so a fleet can have many for one rule.
	var commands []string
	isShortened := false
	for _, ofRule := range lists.GroupBy(offers, func(o evaluate.Offer) string { return o.Rule }) {
		all := lists.Distinct(lists.Map(ofRule, func(o evaluate.Offer) string { return o.Command }))
		if style.Limit > 0 && !style.Wide && len(all) > style.Limit {
			all, isShortened = all[:style.Limit], true
		}
		commands = append(commands, all...)
	}
	if isShortened {
		instruction += " (--limit 0 lists the commands for all objects)"
	}

	text := display.JoinNonEmpty(" ", assumptionsText(offers), VerdictOf(d).ifAccepted.sentence(), instruction+":")
	return []Step{{Text: text, AcceptCommands: commands}}
}

// assumptionsText has a sentence for each assumption, which names the rules that make it.
func assumptionsText(offers []evaluate.Offer) string {
	byAssumption := lists.GroupBy(offers, func(o evaluate.Offer) string { return o.Assumption })
	return strings.Join(lists.Map(byAssumption, func(same []evaluate.Offer) string {
		rules := rulesOf(same)
		if len(rules) == 1 {
			return "The error " + rules[0] + " assumes that " + same[0].Assumption + "."
		}
		return "The errors " + lists.JoinWithAnd(rules) + " assume that " + same[0].Assumption + "."
	}), " ")
}

func rulesOf(offers []evaluate.Offer) []string {
	return lists.Distinct(lists.Map(offers, func(o evaluate.Offer) string { return o.Rule }))
}
