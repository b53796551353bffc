package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// possibleRolls returns the ways in which a change of an input may replace or restart the pool's
// instances. Each roll has a certainty, and a path of references that ends in its effect. For example,
// var.bootstrap_data changes user_data of a launch template, and so its latest_version. A group that
// refers to that version then starts an instance refresh.
func (in *Input) possibleRolls(pool *flow.Node, input string) []flow.Roll {
	// Most inputs roll nothing, which one analysis of many inputs shows cheaply.
	rolls := rollsIn(in.sharedFlowIncluding(input), pool, input)

	// An analysis of this input alone adds the path for a finding, and may settle an uncertain roll by
	// trying sample values. The most certain roll comes first.
	hasSampleValues := len(typicalChanges[input]) > 0
	if len(rolls) > 0 && (rolls[0].Certainty == flow.Yes || hasSampleValues) {
		rolls = rollsIn(in.flowOf(input), pool, input)
	}

	for i, r := range rolls {
		rolls[i].Certainty = disruptsInstances(r)
	}
	return slices.DeleteFunc(rolls, func(r flow.Roll) bool { return r.Certainty == flow.No || isPlainScaling(pool, r, input) })
}

func rollsIn(view *flow.View, pool *flow.Node, input string) []flow.Roll {
	return view.Rolls(view.Node(pool.Address()), input)
}

// disruptsInstances returns how certain it is that r happens and at least restarts the instances.
// No < Maybe < Yes, so min means "and".
func disruptsInstances(r flow.Roll) flow.Certainty {
	updatedWhileRunning := r.Live
	return min(r.Certainty, flow.Not(updatedWhileRunning))
}

// replacesInstances is like disruptsInstances, but a restart does not count.
func replacesInstances(r flow.Roll) flow.Certainty { return min(r.Certainty, flow.Not(r.Kept)) }

// addsOrRemovesResource reports whether the change acts through count or for_each.
func addsOrRemovesResource(r flow.Roll) bool { return r.Cause == flow.Counted }

func (in *Input) certainRolls(pool *flow.Node, input string) []flow.Roll {
	return slices.DeleteFunc(in.possibleRolls(pool, input), func(r flow.Roll) bool { return r.Certainty != flow.Yes })
}

// isPlainScaling reports whether r is only the count of single machines following var.replicas.
func isPlainScaling(pool *flow.Node, r flow.Roll, input string) bool {
	return addsOrRemovesResource(r) && pool.Kind() == provider.Machine && input == contract.Replicas
}

// forbidRollOn returns a rule's Check function that reports when an input rolls the pool. It skips the
// rolls for which hasOwnRule is true.
func forbidRollOn(input string, harm func(flow.Roll) string, hasOwnRule func(r flow.Roll) bool) func(*Input, *model.Sink) {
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
			out.Report(withAdvice(rollFinding(pool, rolls[0], input, harm(rolls[0])), in.inPlaceAdvice(pool, rolls[0], input)))
		}
	})
}

// rollFinding reports a roll with its path of references. harm is a sentence about the consequence. If
// the cloud may only restart the instances, the message says when.
func rollFinding(pool *flow.Node, r flow.Roll, input, harm string) model.Finding {
	effect := r.Path[len(r.Path)-1].Text
	mayKeepInstances := r.Kept != flow.No
	if exception := r.Effect.Spares; mayKeepInstances && exception != nil {
		harm += " (" + exception.Note + ")"
	}
	return newFindingWithProof(lastArgumentRange(r.Path), pool.Address(), r.Path, "a change to var.%s rolls the instances of %s (%s). %s", input, pool.Address(), effect, harm)
}

func noSpecificRule(flow.Roll) bool { return false }

// hasSpecificRule reports whether a rule for one cloud, such as module/mig-policy, covers the roll.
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
			f := withAdvice(rollFinding(pool, rolls[i], contract.BootstrapData, tokenHarm(rolls[i])), in.inPlaceAdvice(pool, rolls[i], contract.BootstrapData))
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
