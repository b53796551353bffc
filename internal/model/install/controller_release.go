package install

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// KubeadmControlPlane is the provider label of the kubeadm control plane controller.
const KubeadmControlPlane = "control-plane-kubeadm"

// releaseKinds are the kinds whose objects show which release of a provider is installed.
var releaseKinds = []model.GroupKind{
	model.DeploymentKind, model.ClusterctlProviderKind,
	{Group: operatorGroup, Kind: "BootstrapProvider"},
	{Group: operatorGroup, Kind: "ControlPlaneProvider"},
	{Group: operatorGroup, Kind: "InfrastructureProvider"},
	turtlesProviderKind,
}

// ProviderRelease is the release of a provider's controller.
type ProviderRelease struct {
	Release
	// Assumed is true if the release is taken from the core controller, with which the kubeadm
	// providers are released.
	Assumed bool
}

// ReleaseOf returns the installed release of a controller, which is named by its provider label. The first
// snapshot that shows a release decides, and of several releases in it, the oldest.
func ReleaseOf(controller string, snapshots ...*model.Snapshot) ProviderRelease {
	for _, snapshot := range snapshots {
		if oldest := oldestRelease(controller, snapshot); !oldest.Version.IsZero() {
			return ProviderRelease{Release: oldest}
		}
	}
	if !strings.HasSuffix(controller, "-kubeadm") {
		return ProviderRelease{}
	}

	for _, snapshot := range snapshots {
		if oldest, _ := CoreReleases(snapshot); !oldest.Version.IsZero() {
			return ProviderRelease{Release: oldest, Assumed: true}
		}
	}
	return ProviderRelease{}
}

func oldestRelease(controller string, s *model.Snapshot) (oldest Release) {
	kinds := releaseKinds
	if controller == HyperShift {
		kinds = []model.GroupKind{model.DeploymentKind, JobKind, configMapKind}
	}

	for _, kind := range kinds {
		for _, o := range s.List(kind, "") {
			in := Of(o)
			if in == nil || in.Controller.Name != controller || in.Version.IsZero() {
				continue
			}
			if oldest.Version.IsZero() || version.Older(in.Version, oldest.Version, version.IgnoreBuild) {
				oldest = Release{Version: in.Version, Source: o.Kind + " " + o.Name}
			}
		}
	}
	return oldest
}
