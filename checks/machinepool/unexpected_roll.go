package machinepool

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolUnexpectedRoll() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/unexpected-roll", Severity: model.Warning,
			Title: "An input other than the version replaces the pool's instances",
			Why: "Only a new Kubernetes version should replace instances. Replicas, autoscaling limits and tags change routinely, and plans are " +
				"applied without review. Failure domains, cluster outputs and custom variables are reported as info, because some modules roll on " +
				"them by design.",
			Fix:    "Keep the input out of arguments that replace the group or its launch configuration.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lint, Files: googlePool("    source_image =", "    labels       = local.tags\n    source_image =")},
		},
		Check: eachSink(checkUnexpectedRoll),
	}
}

// dailyInputs change in daily work, so that nobody may be left in doubt about
// them.
var dailyInputs = []string{contract.Replicas, contract.Tags, contract.Autoscaling}

// surprise is one input that rolls a sink.
type surprise struct {
	input    string
	severity model.Severity
	roll     flow.Roll
}

func checkUnexpectedRoll(in *Input, sink *flow.Node, out *model.Sink) {
	told := in.toldElsewhere(sink)
	var list []surprise
	for _, v := range in.Module.Variables {
		if in.expected(v.Name) {
			continue
		}
		for _, r := range in.provedRolls(sink, v.Name) {
			if !slices.Contains(told, wayOf(sink, r)) {
				list = append(list, surprise{v.Name, surpriseSeverity(v.Name, r), r})
				break
			}
		}
	}
	for _, input := range dailyInputs {
		if len(in.provedRolls(sink, input)) == 0 && len(in.rolls(sink, input)) > 0 {
			in.skipSink(sink, input, out)
		}
	}
	if len(list) == 0 {
		return
	}
	slices.SortStableFunc(list, func(a, b surprise) int { return a.severity.Rank() - b.severity.Rank() })
	first := list[0]
	f := rated(rollFinding(sink, first.roll, first.input, "only var.kubernetes_version should do that"), first.severity)
	for _, s := range list[1:] {
		f.Related = append(f.Related, related(lastPlace(s.roll.Path), "var."+s.input, fmt.Sprintf("var.%s has the same effect", s.input)))
	}
	if holder, argument := in.firstArgument(first.roll.Path); holder != nil && first.severity != model.Info {
		f = cure(f, "keep var."+first.input+" out of "+argument+" of "+holder.Address(), nil)
	}
	out.Report(f)
}

// expected reports inputs that other rules are about, or that never change.
func (in *Input) expected(input string) bool {
	if known, ok := in.Contract.Input(input); ok && known.Identity {
		return true
	}
	return slices.Contains([]string{contract.BootstrapData, contract.NodeLabels, contract.Version}, input)
}

// way is a mechanism together with the argument of the sink that starts it.
type way struct{ effect, argument string }

func wayOf(sink *flow.Node, r flow.Roll) way {
	w := way{effect: r.Path[len(r.Path)-1].Text}
	for _, s := range r.Path {
		rest, ok := strings.CutPrefix(s.Text, sink.Address())
		if !ok {
			continue
		}
		if w.argument, ok = strings.CutPrefix(rest, "."); !ok {
			// A trigger: its place tells triggers apart.
			w.argument = s.Range.String()
		}
		return w
	}
	return w
}

// toldElsewhere are the ways in which the payload or the labels roll the sink:
// their rules tell the cause, which every input shares.
func (in *Input) toldElsewhere(sink *flow.Node) []way {
	var out []way
	for _, input := range []string{contract.BootstrapData, contract.NodeLabels} {
		for _, r := range in.provedRolls(sink, input) {
			out = append(out, wayOf(sink, r))
		}
	}
	return out
}

// surpriseSeverity: a mode switch that only counts the group in or out is
// information, like everything that does not change in daily work.
func surpriseSeverity(input string, r flow.Roll) model.Severity {
	switch input {
	case contract.Replicas, contract.Tags:
		return model.Warning
	case contract.Autoscaling:
		if r.Cause != flow.Counted {
			return model.Warning
		}
	}
	return model.Info
}
