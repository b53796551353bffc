package machinepool

import (
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolUpgradeIncomplete() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/upgrade-incomplete", Severity: model.Warning,
			Title: "Some Kubernetes upgrades leave instances on the old version",
			Why: "The module contract of the Cluster API Terraform provider (CAPTF) says that every change of var.kubernetes_version must replace " +
				"the instances with instances of the new version, whether autoscaling is on or off. If some instances keep the old kubelet, the " +
				"upgrade of a Cluster that uses a ClusterClass waits for them forever.",
			Fix: "Use the whole of var.kubernetes_version in the trigger that replaces the instances. Select the image by the full release, " +
				"including the patch number. On AWS, do not suspend the processes that an instance refresh needs, and do not let the refresh skip " +
				"instances that are protected from scale-in.",
			Source: "CAPTF MachinePool role, Lifecycle",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("triggers_replace = var.kubernetes_version", "triggers_replace = substr(local.release, 0, 7)")},
		},
		Check: reportFirstViolation(checkEveryUpgradeRolls, checkRollsWithAndWithoutAutoscaling, checkInstanceRefreshCanRun, checkImageFollowsPatch),
	}
}

// easilyMissedUpgrades do not change a trigger that uses only a part of the version.
var easilyMissedUpgrades = []struct{ from, to string }{
	{from: "v1.31.4", to: "v1.32.4"},   // The patch number stays.
	{from: "v1.31.10", to: "v1.31.11"}, // The first seven characters stay.
}

// poolThatRollsOnUpgrade returns the only pool resource in a scenario. It is nil for a managed node
// pool, and if upgrades never roll it, which pool/version-no-roll reports.
func (in *Input) poolThatRollsOnUpgrade(s *scenario) *flow.Node {
	pool := in.onlyPoolResource(s)
	if pool == nil || isManagedNodePool(pool) {
		return nil
	}
	if !isVerifiedType(pool) {
		return nil // What replaces its instances was not checked for this provider.
	}
	if in.replacesNoInstance(in.versionChangeView(pool), pool) {
		return nil
	}
	return pool
}

// replacesNoInstance reports whether an upgrade certainly leaves the pool's instances alone. upgrade is the
// static analysis of which arguments a change of var.kubernetes_version reaches.
func (in *Input) replacesNoInstance(upgrade *flow.View, pool *flow.Node) bool {
	return in.versionReplacesInstances(upgrade, pool) == flow.No
}

// checkEveryUpgradeRolls analyzes the module with each of easilyMissedUpgrades as the only change of
// its inputs.
func checkEveryUpgradeRolls(in *Input, s *scenario) *violation {
	if s.topic != typicalPoolTopic {
		return nil // Each check is called for every scenario, but this one needs to run only once.
	}
	pool := in.poolThatRollsOnUpgrade(s)
	if pool == nil {
		return nil
	}

	for _, upgrade := range easilyMissedUpgrades {
		change := versionChange(upgrade.from, upgrade.to)
		cacheKey := upgrade.to
		if in.replacesNoInstance(in.flowOfChange(cacheKey, change), pool) {
			v := newViolation(pool.Resource().Block.DefRange(), pool.Address(), "no instance of %s is replaced, so the Nodes keep the old Kubernetes version", pool.Address())
			v.inputDescription = "an upgrade from " + upgrade.from + " to " + upgrade.to
			return v.withAdvice("use all of var.kubernetes_version, not just a part of it, in the trigger or name that replaces the instances")
		}
	}
	return nil
}

// checkRollsWithAndWithoutAutoscaling finds a trigger for upgrades that works for only one value of
// var.autoscaling.enabled.
func checkRollsWithAndWithoutAutoscaling(in *Input, s *scenario) *violation {
	var assumption string // names the input values that the static analysis takes as given
	switch s.topic {
	case typicalPoolTopic:
		assumption = anyVersionPrefix + autoscalingOff
	case autoscaledTopic:
		assumption = anyVersionPrefix + autoscalingOn
	default:
		return nil
	}
	pool := in.poolThatRollsOnUpgrade(s)
	if pool == nil {
		return nil
	}
	if upgrade := in.flowOfInputAssuming(contract.Version, assumption); !in.replacesNoInstance(upgrade, pool) {
		return nil
	}
	return newViolation(pool.Resource().Block.DefRange(), pool.Address(), "a new Kubernetes version replaces no instance of %s, "+
		"so the Nodes keep the old version", pool.Address()).
		withAdvice("make a new var.kubernetes_version replace the instances whether var.autoscaling.enabled is true or false")
}

// checkInstanceRefreshCanRun finds settings with which an instance refresh replaces nothing.
func checkInstanceRefreshCanRun(in *Input, s *scenario) *violation {
	for _, r := range s.instancesOf(in.poolResources()...) {
		if len(r.Find("instance_refresh")) == 0 {
			continue
		}
		for _, a := range r.Find("suspended_processes") {
			for _, process := range knownStrings(a.Value) {
				if slices.Contains([]string{"InstanceRefresh", "Launch", "Terminate"}, process) {
					return newViolation(a.At, r.Address, "%s suspends the process %s, so the instance refresh for a Kubernetes upgrade cannot finish", r.Address, process).
						withAdvice("take %s out of suspended_processes", process)
				}
			}
		}

		handling := trial.KnownText(r.Value("instance_refresh.preferences.scale_in_protected_instances"))
		for _, a := range r.Find("protect_from_scale_in") {
			if a.Value.RawEquals(cty.True) && slices.Contains([]string{"", "Ignore"}, handling) {
				return newViolation(a.At, r.Address, "%s protects its instances from scale-in, and its instance refresh skips protected instances, "+
					"so a Kubernetes upgrade does not replace them", r.Address).
					withAdvice(`set scale_in_protected_instances = "Refresh" in the preferences of instance_refresh`)
			}
		}
	}
	return nil
}

// checkImageFollowsPatch finds an image that depends only on the minor release. It compares three
// evaluations, usually for v1.31.4 (the typical pool), v1.31.14 and v1.32.4. An image that differs only
// in the last one ignores the patch number.
func checkImageFollowsPatch(in *Input, s *scenario) *violation {
	scenarios := in.scenarios()
	upgrades := scenariosWithTopic(scenarios.succeeding, otherVersionTopic)
	if len(upgrades) != 2 {
		return nil // The module rejects one of the two releases.
	}
	laterPatch, nextMinor := upgrades[0], upgrades[1]
	if s != laterPatch {
		return nil // Run once, for the scenario that the finding describes.
	}
	pool := in.poolThatRollsOnUpgrade(s)
	if pool == nil {
		return nil
	}
	if data := scenarios.userData(s, pool); !data.isFullyKnown() || data.text != scenarios.userData(scenarios.typicalPool, pool).text {
		return nil // The user data may install the new kubelet.
	}

	var out *violation
	for _, r := range s.Resources() {
		images := r.Find(r.TypeFacts.Images...)
		before := scenarios.typicalPool.argumentText(r.Address, r.TypeFacts.Images...)
		switch {
		case laterPatch.argumentText(r.Address, r.TypeFacts.Images...) != before:
			return nil // A patch release changes this image.
		case len(images) > 0 && nextMinor.argumentText(r.Address, r.TypeFacts.Images...) != before:
			out = newViolation(images[0].At, r.Address, "%s selects the same image as for %s, so a patch upgrade does not change the "+
				"version of the kubelet", r.Address, scenarios.typicalPool.Inputs[contract.Version].AsString()).
				withAdvice("make %s depend on the patch number of the Kubernetes version too", images[0].Path)
		}
	}
	return out
}
