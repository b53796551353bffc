package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// IsRelevantKind reports whether objects of a kind can affect the verdicts. Callers can discard other objects.
func IsRelevantKind(gk model.GroupKind) bool {
	if gk.Group == wellknown.ClusterAPIGroup {
		return true
	}

	group, isProviderGroup := strings.CutSuffix(gk.Group, "."+wellknown.ClusterAPIGroup)
	// Addons do not affect machines, and the other two groups are configuration files of command line tools.
	return isProviderGroup && !slices.Contains([]string{"addons", "clusterctl", "bootstrap.aws.infrastructure"}, group)
}

// rolloutLogicOf returns Cluster API's own rollout logic for a kind, if it is compiled in. Other kinds
// are evaluated by the data in package provider.
func rolloutLogicOf(kind string) (_ engine.Judge, builtin bool) {
	switch kind {
	case model.MachineDeploymentKind.Kind:
		return engine.MachineDeployments{}, true
	case model.KubeadmControlPlaneKind.Kind:
		return engine.KubeadmControlPlanes{}, true
	}
	return nil, false
}

// webhookOf finds Cluster API's webhook for a kind that owns machines.
func webhookOf(kind string) engine.Hook {
	if controller, builtin := rolloutLogicOf(kind); builtin {
		return controller.Admit
	}
	if kind == model.MachinePoolKind.Kind {
		return engine.AdmitMachinePool
	}
	return func(_, _ engine.Object) ([]engine.Refusal, error) { return nil, nil }
}
