package install

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// KubeadmControlPlane is the provider label of the kubeadm control plane controller.
const KubeadmControlPlane = "control-plane-kubeadm"

// releaseKinds are the kinds whose objects show which release of a provider is installed.
var releaseKinds = []model.GroupKind{
	DeploymentKind, clusterctlProviderKind,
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

// ReleaseOf returns the release of a controller, from the first snapshot that shows one.
func ReleaseOf(controller string, sides ...*model.Snapshot) ProviderRelease {
	for _, side := range sides {
		if oldest := oldestRelease(controller, side); !oldest.Version.IsZero() {
			return ProviderRelease{Release: oldest}
		}
	}
	if !strings.HasSuffix(controller, "-kubeadm") {
		return ProviderRelease{}
	}

	for _, side := range sides {
		if oldest, _ := CoreReleases(side); !oldest.Version.IsZero() {
			return ProviderRelease{Release: oldest, Assumed: true}
		}
	}
	return ProviderRelease{}
}

func oldestRelease(controller string, s *model.Snapshot) (oldest Release) {
	kinds := releaseKinds
	if controller == HyperShift {
		kinds = []model.GroupKind{DeploymentKind, JobKind, configMapKind}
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

// controlPlaneVersion returns the Kubernetes version of a KubeadmControlPlane, or of a Cluster whose
// topology may generate one. It is zero for other objects.
func controlPlaneVersion(o *model.Object) version.Version {
	switch o.GroupKind() {
	case model.GroupKind{Group: wellknown.ControlPlaneGroup, Kind: "KubeadmControlPlane"}:
		return version.ParseOrZero(o.Find("spec", "version").Text())
	case model.ClusterKind:
		return version.ParseOrZero(o.Find("spec", "topology", "version").Text())
	}
	return version.Version{}
}

// NeedsControlPlaneRelease reports whether an object asks for a version of Kubernetes that
// some releases of the kubeadm control plane provider cannot roll out.
func NeedsControlPlaneRelease(o *model.Object) bool {
	v := controlPlaneVersion(o)
	if v.IsZero() {
		return false
	}
	for _, row := range provider.Incompatibilities() {
		if row.Controller == KubeadmControlPlane && row.CoversKubernetes(v) {
			return true
		}
	}
	return false
}

// SameControlPlaneVersion reports whether two versions of an object ask for the same control plane version.
func SameControlPlaneVersion(a, b *model.Object) bool {
	return version.SameText(controlPlaneVersion(a), controlPlaneVersion(b))
}

// HasControlPlaneVersion reports whether an object asks the kubeadm control plane provider for a
// version, which its release may not support.
func HasControlPlaneVersion(o *model.Object) bool { return !controlPlaneVersion(o).IsZero() }

// ChangesMinor reports whether two versions of a pool, control plane or Cluster ask for different
// Kubernetes minors.
func ChangesMinor(a, b *model.Object) bool {
	if !strings.HasSuffix(a.Group(), wellknown.ClusterAPIGroup) {
		return false
	}

	for _, path := range [][]string{{"spec", "version"}, {"spec", "topology", "version"}, {"spec", "template", "spec", "version"}} {
		if version.ParseOrZero(a.Find(path...).Text()).Minor() != version.ParseOrZero(b.Find(path...).Text()).Minor() {
			return true
		}
	}
	return false
}
