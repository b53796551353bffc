package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolVersionAutoUpgrade() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/version-auto-upgrade", Severity: model.Warning,
			Title: "A GKE node pool has both a fixed version and automatic upgrades",
			Why: "With auto_upgrade, which is on by default, GKE upgrades the node pool by itself. The next time that the Cluster API Terraform " +
				"provider (CAPTF) applies the module, Terraform sets the node pool back to the version in the module, and GKE later upgrades it " +
				"again. Each of these changes replaces all nodes.",
			Fix: "Set auto_upgrade = false in the management block of the node pool. GKE may not allow this setting if the cluster is enrolled in " +
				"a release channel.",
			Source: "Google provider, google_container_node_pool (version)",
			Fails:  model.Example{Args: lintArgs, Files: gkePool("auto_upgrade = false", "auto_upgrade = true")},
			Passes: model.Example{Args: lintArgs, Files: gkePool()},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, n := range in.poolResources() {
				if n.Resource().Type != "google_container_node_pool" || !setsVersion(n) {
					continue
				}
				switch autoUpgradeEnabled(n) {
				case flow.Yes:
					f := newFinding(n.RangeOf("version"), n.Address(),
						"%s sets a version while auto_upgrade is on. Whenever GKE upgrades the node pool, the next apply reverts the upgrade, "+
							"and both changes replace all nodes", n.Address())
					out.Report(withAdvice(f, "set auto_upgrade = false in the management block"))
				case flow.Maybe:
					out.Skip(model.NotEvaluated{
						ID: "unknown-value", Because: "the value of auto_upgrade of " + n.Address() + " is unknown, so GKE may change the version that the module sets",
						How: "set auto_upgrade = false in the management block",
					})
				case flow.No:
					continue
				}
			}
		},
	}
}

func setsVersion(n *flow.Node) bool {
	return !n.Ignores("version") && slices.ContainsFunc(n.Settings("version"), func(s flow.Setting) bool {
		text, known := settingText(s)
		return !s.Unset && (!known || text != "")
	})
}

func autoUpgradeEnabled(n *flow.Node) flow.Certainty {
	on := provider.Need{Argument: "management.auto_upgrade", In: []string{"true"}, Default: "true"}
	// Before version 5 of the provider, a management block without the argument switched it off.
	if n.Meets(provider.Need{Block: "management"}) == flow.Yes && n.Meets(provider.Need{Until: 4}) == flow.Yes {
		on.Default = "false"
	}
	return n.Meets(on)
}
