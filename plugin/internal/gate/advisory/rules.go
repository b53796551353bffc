package advisory

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

const maxNamedPools = 5

// Rules lists the rules in the order of the documentation.
func Rules() []model.Rule[Assessment] {
	return []model.Rule[Assessment]{controllerChangedRule, controllerAdvisoryRule, lostEditRule, apiVersionRemovedRule}
}

// Result holds the findings, and the evidence that is missing.
func (a Assessment) Result() model.Result { return model.Run(Rules(), a) }

func (u upgrade) finding(message, fix string) model.Finding {
	f := model.Finding{Message: message, About: u.identity(), Fix: &model.Fix{Description: fix}}
	if u.Object != nil {
		f.Object, f.Field, f.Position = u.Object.Ref(), u.Field.Path(), u.Object.At(u.Field)
	}
	return f
}

// describePools returns a text such as "2 pools with 7 machines (shop/control-plane, shop/md-0)".
func describePools(pools []*pool) string {
	machines, atLeast := 0, ""
	var names []string
	for _, p := range pools {
		if p.verdict.Machines == nil {
			atLeast = "at least "
		} else {
			machines += *p.verdict.Machines
		}
		names = append(names, verdict.ShortName(&p.verdict))
	}
	size := " with " + atLeast + plural.Count(machines, "machine")
	if machines == 0 {
		size = ""
	}
	return plural.Count(len(pools), "pool") + size + " (" + lists.JoinAtMost(names, maxNamedPools) + ")"
}

// example upgrades the kubeadm control plane provider.
func example(from, to string) model.Example {
	controlPlane := model.ExampleObject("controlplane.cluster.x-k8s.io/v1beta1", "KubeadmControlPlane", "prod", `spec:
  replicas: 3
  version: v1.32.1
  machineTemplate:
    infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: prod}
  kubeadmConfigSpec:
    clusterConfiguration:
      apiServer: {timeoutForControlPlane: 20m}
`)
	side := func(version string) string {
		operator := model.ExampleObject(wellknown.ClusterAPIOperatorV1Alpha2, "ControlPlaneProvider", "kubeadm", "spec:\n  version: "+version+"\n")
		return strings.Join([]string{operator, controlPlane}, "---\n")
	}
	return model.Example{Args: "check -f new.yaml --base base.yaml", Files: "-- new.yaml --\n" + side(to) + "-- base.yaml --\n" + side(from)}
}
