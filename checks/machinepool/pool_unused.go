package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolReplicasUnused() Rule {
	return unusedRule("pool/replicas-unused", model.Warning, contract.Replicas,
		"The number of replicas has no effect", "a change to spec.replicas does nothing",
		awsPool("var.autoscaling.min : var.replicas", "var.autoscaling.min : 3", "var.autoscaling.max : var.replicas", "var.autoscaling.max : 3",
			"  desired_capacity          = var.replicas\n", ""))
}

func poolVersionUnused() Rule {
	return unusedRule("pool/version-unused", model.Warning, contract.Version,
		"The Kubernetes version has no effect", "an upgrade does nothing",
		awsPool("triggers_replace = var.kubernetes_version", "triggers_replace = \"v1\"", `try(split("+", var.kubernetes_version)[0], "latest")`, `"latest"`))
}

func poolBootstrapUnused() Rule {
	return unusedRule("pool/bootstrap-unused", model.Warning, contract.BootstrapData,
		"The bootstrap payload is not used", "no instance can join",
		awsPool("payload = var.bootstrap_data", `payload = "none"`, ": var.bootstrap_data\n", ": null\n"))
}

func poolDomainsUnused() Rule {
	return unusedRule("pool/domains-unused", model.Info, "failure_domains",
		"The failure domains have no effect", "instances are not placed where the user wants them",
		awsPool("length(var.failure_domains) > 0 ? var.failure_domains : var.cluster_failure_domains", "var.cluster_failure_domains"))
}

// unusedRule makes a rule about an input that reaches no resource. Modules that
// manage nothing native may leave every input alone.
func unusedRule(id string, severity model.Severity, input, title, harm, fails string) Rule {
	return Rule{
		Meta: model.Meta{
			ID: id, Severity: severity,
			Title:  title,
			Why:    "var." + input + " is not used by any resource, so " + harm + ", and no error is reported.",
			Fix:    "Use var." + input + " in the resources that it is meant for, or reject it with a precondition.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lint, Files: fails},
		},
		Check: func(in *Input, out *model.Sink) {
			v := in.Module.Variable(input)
			if v == nil || !native(in.Module) {
				return
			}
			if in.used(input) {
				return
			}
			if input == contract.BootstrapData && in.onlyServicePools() {
				return // the service joins the nodes
			}
			f := found(v.Block.DefRange(), "var."+input, "var.%s is not used by any resource: %s", input, harm)
			out.Report(cure(f, "use the input, or reject it with a precondition", nil))
		},
	}
}
