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
			Title: "Some upgrades leave instances on the old version",
			Why: "Every change of the version must replace the instances with ones of that version, with or without autoscaling. Otherwise a " +
				"ClusterClass upgrade waits forever for the kubelets.",
			Fix:    "Use the whole version in the trigger and the whole release in the image, and let nothing suspend the replacement.",
			Source: "CAPTF MachinePool role, Lifecycle",
			Fails:  model.Example{Args: lint, Files: awsPool("triggers_replace = var.kubernetes_version", "triggers_replace = substr(local.release, 0, 7)")},
		},
		Check: firstBreach(everyVersionRolls, rollsInEveryMode, refreshCanRun, imageFollowsPatch),
	}
}

// hardUpgrades are those that a trigger misses if it takes only a part of the version.
var hardUpgrades = [][2]string{{"v1.31.4", "v1.32.4"}, {"v1.31.10", "v1.31.11"}}

// rollingSink is the only sink, if a new patch release is to replace its instances and may do so.
func (in *Input) rollingSink(s *situation) *flow.Node {
	sink := in.onlySink(s)
	if sink == nil || inService(sink) {
		return nil
	}
	if sink.Trust() != flow.Yes || in.rollsOn(in.upgrades(sink), sink) == flow.No {
		return nil
	}
	return sink
}

func everyVersionRolls(in *Input, s *situation) *breach {
	if s.topic != usualPool {
		return nil
	}
	sink := in.rollingSink(s)
	if sink == nil {
		return nil
	}

	for _, pair := range hardUpgrades {
		change := flow.Source{Name: contract.Version, Pairs: [][2]cty.Value{{cty.StringVal(pair[0]), cty.StringVal(pair[1])}}}
		if in.rollsOn(in.flows().Following(pair[1], change), sink) == flow.No {
			b := breachAt(sink.Resource().Block.DefRange(), sink.Address(), "no instance of %s is replaced", sink.Address())
			b.with = "an upgrade from " + pair[0] + " to " + pair[1]
			return b.advising("use all of var.kubernetes_version in what replaces the instances")
		}
	}
	return nil
}

func rollsInEveryMode(in *Input, s *situation) *breach {
	mode := map[topic]string{usualPool: fixedMode, autoscaled: scaledMode}[s.topic]
	if mode == "" {
		return nil
	}
	sink := in.rollingSink(s)
	if sink == nil || in.rollsOn(in.flows().OfIn(contract.Version, anyVersion+mode), sink) != flow.No {
		return nil
	}
	return breachAt(sink.Resource().Block.DefRange(), sink.Address(), "a new version replaces no instance of %s", sink.Address()).
		advising("let the trigger and the rollout not depend on var.autoscaling")
}

// refreshCanRun looks for the settings under which an instance refresh starts and replaces nothing.
func refreshCanRun(in *Input, s *situation) *breach {
	for _, r := range s.instancesOf(in.sinks()...) {
		if len(r.Find("instance_refresh")) == 0 {
			continue
		}
		for _, a := range r.Find("suspended_processes") {
			for _, process := range texts(a.Value) {
				if slices.Contains([]string{"InstanceRefresh", "Launch", "Terminate"}, process) {
					return breachAt(a.At, r.Address, "%s suspends %s, so its instance refresh cannot finish", r.Address, process).
						advising("take %s out of suspended_processes", process)
				}
			}
		}

		handling := trial.Sketch(r.Value("instance_refresh.preferences.scale_in_protected_instances"))
		for _, a := range r.Find("protect_from_scale_in") {
			if a.Value.RawEquals(cty.True) && slices.Contains([]string{"", "Ignore"}, handling) {
				return breachAt(a.At, r.Address, "%s protects its instances, and its instance refresh leaves protected ones out", r.Address).
					advising(`set scale_in_protected_instances = "Refresh" in the preferences of instance_refresh`)
			}
		}
	}
	return nil
}

// imageFollowsPatch looks for an image that is chosen by the minor release alone.
func imageFollowsPatch(in *Input, s *situation) *breach {
	t := in.trials()
	upgrades := about(t.accepted, otherVersion)
	if len(upgrades) != 2 || s != upgrades[0] {
		return nil
	}
	sink := in.rollingSink(s)
	if sink == nil {
		return nil
	}
	if data := t.userData(s, sink); !data.complete() || data.text != t.userData(t.usual, sink).text {
		return nil // the user data may install it
	}

	var out *breach
	for _, r := range s.Resources() {
		images := r.Find(r.Row.Images...)
		before := t.usual.written(r.Address, r.Row.Images...)
		switch {
		case s.written(r.Address, r.Row.Images...) != before:
			return nil
		case len(images) > 0 && upgrades[1].written(r.Address, r.Row.Images...) != before:
			out = breachAt(images[0].At, r.Address, "%s selects the same image as for %s", r.Address, t.usual.Inputs[contract.Version].AsString()).
				advising("use the whole release, with its patch number, in %s", images[0].Path)
		}
	}
	return out
}
