package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/ternary"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// possibleRolls returns the ways in which a change of an input may replace or restart the pool's
// instances.
//
// Most inputs roll nothing, which one shared analysis of many inputs shows. An analysis of this input
// alone follows only if it adds something: the chain of references for a finding, or sample values that
// may decide an uncertain result.
func (in *Input) possibleRolls(pool *flow.Node, input string) []flow.Roll {
	shared := in.sharedFlowIncluding(input)
	out := shared.Rolls(shared.Node(pool.Address()), input)
	hasSampleValues := len(typicalChanges[input]) > 0
	if len(out) > 0 && (out[0].Certainty == flow.Yes || hasSampleValues) {
		view := in.flowOf(input)
		out = view.Rolls(view.Node(pool.Address()), input)
	}
	// A change that instances adopt while running (Live) is not a rollout.
	for i, r := range out {
		out[i].Certainty = min(r.Certainty, ternary.Not(r.Live))
	}
	return slices.DeleteFunc(out, func(r flow.Roll) bool { return r.Certainty == flow.No || isPlainScaling(pool, r, input) })
}

func (in *Input) certainRolls(pool *flow.Node, input string) []flow.Roll {
	return slices.DeleteFunc(in.possibleRolls(pool, input), func(r flow.Roll) bool { return r.Certainty != flow.Yes })
}

// isPlainScaling reports whether r is only the count of single machines following var.replicas.
func isPlainScaling(pool *flow.Node, r flow.Roll, input string) bool {
	return r.Cause == flow.Counted && pool.Kind() == provider.Machine && input == contract.Replicas
}

// forbidRollOn returns a rule's Check function that reports when an input rolls the pool. It skips the
// rolls for which hasOwnRule is true.
func forbidRollOn(input, harm string, hasOwnRule func(r flow.Roll) bool) func(*Input, *model.Sink) {
	return eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
		rolls := in.certainRolls(pool, input)
		if len(rolls) == 0 {
			if len(in.possibleRolls(pool, input)) > 0 {
				in.noteUnknownEffect(pool, input, out)
			}
			return
		}
		rolls = slices.DeleteFunc(rolls, hasOwnRule)
		if len(rolls) > 0 {
			out.Report(withAdvice(rollFinding(pool, rolls[0], input, harm), in.inPlaceAdvice(pool, rolls[0], input)))
		}
	})
}

// rollFinding reports a roll with its chain of references. It names the changes that spare running
// instances, if any.
func rollFinding(pool *flow.Node, r flow.Roll, input, harm string) model.Finding {
	effect := r.Path[len(r.Path)-1].Text
	mayKeepInstances := r.Kept != flow.No
	if mayKeepInstances && r.Effect.Spares != nil {
		harm += " (" + r.Effect.Spares.Note + ")"
	}
	return newFindingWithProof(lastArgumentRange(r.Path), pool.Address(), r.Path, "a change to var.%s rolls the instances of %s (%s). %s", input, pool.Address(), effect, harm)
}

func noSpecificRule(flow.Roll) bool { return false }

func hasSpecificRule(r flow.Roll) bool { return r.Effect.Rule != "" }

// forbidBootstrapRollOfRule returns the Check function of the rule id, which covers one specific way in
// which new bootstrap data rolls the pool. amend may add to the finding.
func forbidBootstrapRollOfRule(id string, amend func(*Input, *flow.Node, *model.Finding)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		for _, pool := range in.poolResources() {
			rolls := in.certainRolls(pool, contract.BootstrapData)
			i := slices.IndexFunc(rolls, func(r flow.Roll) bool { return r.Effect.Rule == id })
			if i < 0 {
				continue
			}
			f := withAdvice(rollFinding(pool, rolls[i], contract.BootstrapData, tokenHarm), in.inPlaceAdvice(pool, rolls[i], contract.BootstrapData))
			f.Related = append(f.Related, model.Related{
				Subject: pool.Address(), Rule: "pool/bootstrap-rolls", Position: f.Position, Message: id + " is a special case of this more general rule",
			})
			if amend != nil {
				amend(in, pool, &f)
			}
			out.Report(f)
		}
	}
}
