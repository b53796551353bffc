package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// The kinds of Cluster API that are evaluated.
var (
	ClusterKind             = model.ClusterKind
	ClassKind               = model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "ClusterClass"}
	MachinePoolKind         = model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "MachinePool"}
	MachineDeploymentKind   = model.MachineDeploymentKind
	machineSetKind          = model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "MachineSet"}
	machineKind             = model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "Machine"}
	KubeadmControlPlaneKind = model.GroupKind{Group: wellknown.ControlPlaneGroup, Kind: "KubeadmControlPlane"}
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
	case MachineDeploymentKind.Kind:
		return engine.MachineDeployments{}, true
	case KubeadmControlPlaneKind.Kind:
		return engine.KubeadmControlPlanes{}, true
	}
	return nil, false
}

// webhookOf finds Cluster API's webhook for a kind that owns machines.
func webhookOf(kind string) engine.Hook {
	if controller, builtin := rolloutLogicOf(kind); builtin {
		return controller.Admit
	}
	if kind == MachinePoolKind.Kind {
		return engine.AdmitMachinePool
	}
	return func(_, _ engine.Object) ([]engine.Refusal, error) { return nil, nil }
}
