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
			Title: "A variable other than the Kubernetes version replaces the pool's instances",
			Why: "The module contract of the Cluster API Terraform provider (CAPTF) says that only a new Kubernetes version should replace " +
				"instances. The number of replicas, the autoscaling limits and the tags change routinely, and CAPTF applies each change without " +
				"anyone reviewing the plan, so a routine edit could replace every instance. If the cause is a change of the failure domains, of " +
				"var.captf_cluster_outputs or of one of the module's own variables, the finding has the severity info, because some modules " +
				"replace instances on purpose when these change.",
			Fix: "Do not use the variable in an argument that replaces the scaling group or its launch template, and do not list its " +
				"argument in the triggers of an instance refresh. The finding's flow lines show how " +
				"the variable reaches such an argument.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: googlePool("    source_image =", "    labels       = local.tags\n    source_image =")},
		},
		Check: eachPoolResource(checkUnexpectedRoll),
	}
}

// routineInputs change often, so an unknown effect of theirs gets a note.
var routineInputs = []string{contract.Replicas, contract.Tags, contract.Autoscaling}

// unexpectedRoll is an input that replaces the pool's instances although it should not.
type unexpectedRoll struct {
	input    string
	severity model.Severity
	roll     flow.Roll
}

func checkUnexpectedRoll(in *Input, pool *flow.Node, out *model.Sink) {
	unexpected := in.unexpectedRolls(pool)
	for _, input := range routineInputs {
		if len(in.certainRolls(pool, input)) == 0 && len(in.possibleRolls(pool, input)) > 0 {
			in.noteUnknownEffect(pool, input, out)
		}
	}
	if len(unexpected) > 0 {
		out.Report(in.unexpectedRollFinding(pool, unexpected))
	}
}

// unexpectedRolls returns, for each variable, the first certain roll that no other rule reports.
func (in *Input) unexpectedRolls(pool *flow.Node) []unexpectedRoll {
	reportedElsewhere := in.mechanismsReportedElsewhere(pool)
	var unexpected []unexpectedRoll
	for _, v := range in.Module.Variables {
		if in.isExemptInput(v.Name) {
			continue
		}
		for _, r := range in.certainRolls(pool, v.Name) {
			if !slices.Contains(reportedElsewhere, mechanismOf(pool, r)) {
				unexpected = append(unexpected, unexpectedRoll{v.Name, unexpectedRollSeverity(v.Name, r), r})
				break
			}
		}
	}
	return unexpected
}

// unexpectedRollFinding reports the most severe roll, and lists the others as related.
func (in *Input) unexpectedRollFinding(pool *flow.Node, unexpected []unexpectedRoll) model.Finding {
	slices.SortStableFunc(unexpected, func(a, b unexpectedRoll) int { return a.severity.Rank() - b.severity.Rank() })
	first := unexpected[0]
	f := withSeverity(rollFinding(pool, first.roll, first.input, "A pool module should replace instances only when var.kubernetes_version changes"), first.severity)
	for _, s := range unexpected[1:] {
		f.Related = append(f.Related, relatedPosition(lastArgumentRange(s.roll.Path), "var."+s.input, fmt.Sprintf("a change to var.%s also rolls the instances", s.input)))
	}
	// The contract requires the tags and the size on the group, so the trigger has to go instead.
	if trigger, found := listedTrigger(pool, first.roll); found {
		return withAdvice(f, fmt.Sprintf("remove %q from %s of %s", trigger, first.roll.Effect.Listed, pool.Address()))
	}
	if resource, argument := in.firstArgument(first.roll.Path); resource != nil && first.severity != model.Info {
		f = withAdvice(f, "do not use var."+first.input+" in the argument "+argument+" of "+resource.Address())
	}
	return f
}

// listedTrigger returns the argument that starts a roll, if it does so only because the module lists it,
// as with instance_refresh { triggers = ["tag"] }.
func listedTrigger(pool *flow.Node, r flow.Roll) (argument string, found bool) {
	argument, _, _ = strings.Cut(mechanismOf(pool, r).argument, ".")
	alwaysRolls := slices.Contains(r.Effect.Arguments, argument)
	return argument, r.Effect.Listed != "" && !alwaysRolls && slices.Contains(pool.Arguments(), argument)
}

// isExemptInput reports whether an input never changes, or has its own rule.
func (in *Input) isExemptInput(input string) bool {
	if known, ok := in.Contract.Input(input); ok && known.Identity {
		return true
	}
	return slices.Contains([]string{contract.BootstrapData, contract.NodeLabels, contract.Version}, input)
}

// rollMechanism is an effect, such as an instance refresh, with the argument of the pool that starts
// it.
type rollMechanism struct{ effect, argument string }

// mechanismOf reads the mechanism from r.Path, the chain of references that ends in the effect.
func mechanismOf(pool *flow.Node, r flow.Roll) rollMechanism {
	effect := r.Path[len(r.Path)-1].Text
	for _, step := range r.Path {
		if argument, isArgument := strings.CutPrefix(step.Text, pool.Address()+"."); isArgument {
			return rollMechanism{effect: effect, argument: argument}
		}
		if strings.HasPrefix(step.Text, pool.Address()) {
			// The step is an entry of replace_triggered_by, which its position identifies.
			return rollMechanism{effect: effect, argument: step.Range.String()}
		}
	}
	return rollMechanism{effect: effect}
}

// mechanismsReportedElsewhere returns those that pool/bootstrap-rolls and pool/labels-roll report. For
// example, a group that refers to latest_version of its launch template rolls for every variable in the
// template. That is one mistake, so it is not reported again for the other variables.
func (in *Input) mechanismsReportedElsewhere(pool *flow.Node) []rollMechanism {
	var out []rollMechanism
	for _, input := range []string{contract.BootstrapData, contract.NodeLabels} {
		for _, r := range in.certainRolls(pool, input) {
			out = append(out, mechanismOf(pool, r))
		}
	}
	return out
}

// unexpectedRollSeverity is a warning for routine inputs, unless switching autoscaling only adds or
// removes the group.
func unexpectedRollSeverity(input string, r flow.Roll) model.Severity {
	switch input {
	case contract.Replicas, contract.Tags:
		return model.Warning
	case contract.Autoscaling:
		if !addsOrRemovesResource(r) {
			return model.Warning
		}
	}
	return model.Info
}
