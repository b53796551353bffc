package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// unusedRule returns a rule about an input that reaches no resource. A module without cloud resources
// is exempt.
func unusedRule(id string, severity model.Severity, input, title, harm, fails string) Rule {
	return Rule{
		Meta: model.Meta{
			ID: id, Severity: severity,
			Title:  title,
			Why:    "var." + input + " is not used by any resource, so " + harm + ", and no error is reported.",
			Fix:    "Use var." + input + " in the resources that it is meant for, or reject it with a precondition.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: fails},
		},
		Check: func(in *Input, out *model.Sink) {
			v := in.Module.Variable(input)
			if v == nil || !managesCloudResources(in.Module) {
				return
			}
			if in.usesInput(input) {
				return
			}
			if input == contract.BootstrapData && in.hasOnlyManagedNodePools() {
				return // the service joins the nodes
			}
			f := newFinding(v.Block.DefRange(), "var."+input, "var.%s is not used by any resource: %s", input, harm)
			out.Report(withAdvice(f, "use the input, or reject it with a precondition"))
		},
	}
}
