package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// rolls are the ways in which an input rolls a sink. All inputs are looked at
// together first, so that proofs are only made for those that get anywhere.
func (in *Input) rolls(sink *flow.Node, input string) []flow.Roll {
	among := in.flows().Among(input)
	out := among.Rolls(among.Node(sink.Address()), input)
	if len(out) > 0 && (out[0].Certainty == flow.Yes || len(typicalChanges[input]) > 0) {
		view := in.flows().Of(input)
		out = view.Rolls(view.Node(sink.Address()), input)
	}
	for i, r := range out {
		out[i].Certainty = min(r.Certainty, flow.Yes-r.Live)
	}
	return slices.DeleteFunc(out, func(r flow.Roll) bool { return r.Certainty == flow.No || counted(sink, r, input) })
}

// provedRolls are the ways in which an input certainly rolls a sink.
func (in *Input) provedRolls(sink *flow.Node, input string) []flow.Roll {
	return slices.DeleteFunc(in.rolls(sink, input), func(r flow.Roll) bool { return r.Certainty != flow.Yes })
}

// counted reports the number of single machines following var.replicas: that is
// scaling, and removes no member that stays.
func counted(sink *flow.Node, r flow.Roll, input string) bool {
	return r.Cause == flow.Counted && sink.Kind() == provider.Machine && input == contract.Replicas
}

// reportsRolls makes the body of a rule that an input must not roll a sink.
// Ways that another rule speaks of are left to that one.
func reportsRolls(input, what string, special func(r flow.Roll) bool) func(*Input, *model.Sink) {
	return eachSink(func(in *Input, sink *flow.Node, out *model.Sink) {
		rolls := in.provedRolls(sink, input)
		if len(rolls) == 0 {
			if len(in.rolls(sink, input)) > 0 {
				in.skipSink(sink, input, out)
			}
			return
		}
		rolls = slices.DeleteFunc(rolls, special)
		if len(rolls) > 0 {
			out.Report(cure(rollFinding(sink, rolls[0], input, what), in.inPlaceAdvice(sink, rolls[0], input), nil))
		}
	})
}

func rollFinding(sink *flow.Node, r flow.Roll, input, what string) model.Finding {
	effect := r.Path[len(r.Path)-1].Text
	if r.Kept != flow.No && r.Effect.Spares != nil {
		what += " (" + r.Effect.Spares.Note + ")"
	}
	return proved(lastPlace(r.Path), sink.Address(), r.Path, "a change to var.%s rolls the instances of %s (%s): %s", input, sink.Address(), effect, what)
}

func noRule(flow.Roll) bool { return false }

// ownRule reports ways of rolling that a more special rule speaks of.
func ownRule(r flow.Roll) bool { return r.Effect.Rule != "" }

// reportsPolicy makes the body of a rule about a way of rolling that has a rule
// of its own.
func reportsPolicy(id string, amend func(*Input, *flow.Node, *model.Finding)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		for _, sink := range in.sinks() {
			rolls := in.provedRolls(sink, contract.BootstrapData)
			i := slices.IndexFunc(rolls, func(r flow.Roll) bool { return r.Effect.Rule == id })
			if i < 0 {
				continue
			}
			f := cure(rollFinding(sink, rolls[i], contract.BootstrapData, tokenHarm), in.inPlaceAdvice(sink, rolls[i], contract.BootstrapData), nil)
			f.Related = append(f.Related, model.Related{
				Subject: sink.Address(), Rule: "pool/bootstrap-rolls", Position: f.Position, Message: "this includes pool/bootstrap-rolls",
			})
			if amend != nil {
				amend(in, sink, &f)
			}
			out.Report(f)
		}
	}
}
