package machinepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func poolPreventDestroy() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/prevent-destroy", Severity: model.Warning,
			Title: "prevent_destroy keeps the pool from being deleted",
			Why: "When you delete a MachinePool, the Cluster API Terraform provider (CAPTF) destroys every resource of its module. One resource " +
				"with prevent_destroy makes the whole destroy plan fail, so the instances keep running and the pool's finalizer is never removed. " +
				"An upgrade that replaces the resource fails too.",
			Fix:    "Remove prevent_destroy. Move resources that must outlive the pool out of its module.",
			Source: "CAPTF MachinePool role, Lifecycle (Delete)",
			Fails: model.Example{Args: lintArgs, Files: awsPool(
				"    ignore_changes = [desired_capacity]\n", "    ignore_changes  = [desired_capacity]\n    prevent_destroy = true\n")},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, n := range in.managedResources() {
				for _, s := range n.Settings("lifecycle.prevent_destroy") {
					if text, _ := settingText(s); text != "true" {
						continue
					}
					f := newFinding(s.Attribute.NameRange, n.Address(), "%s has prevent_destroy, so deleting the pool fails and its instances keep running", n.Address())
					out.Report(withAdvice(f, "remove prevent_destroy, or move the resource out of the module if it must outlive the pool"))
				}
			}
		},
	}
}
