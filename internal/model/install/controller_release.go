package install

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// KubeadmControlPlane is the name of the controller that the upgrade of a control plane depends on.
const KubeadmControlPlane = "control-plane-kubeadm"

// releaseKinds are those that show the release of a provider.
var releaseKinds = []model.GroupKind{
	DeploymentKind, inventoryKind,
	{Group: operatorGroup, Kind: "BootstrapProvider"},
	{Group: operatorGroup, Kind: "ControlPlaneProvider"},
	{Group: operatorGroup, Kind: "InfrastructureProvider"},
	turtlesKind,
}

// ProviderRelease is the release of a provider's controller.
type ProviderRelease struct {
	Release
	// Assumed is true if it is that of the core controller, with which it is released.
	Assumed bool
}

// ReleaseOf asks the first side that shows a release of a controller.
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
	for _, kind := range releaseKinds {
		for _, o := range s.List(kind, "") {
			in := Of(o)
			if in == nil || in.Controller.Name != controller || in.Version.IsZero() {
				continue
			}
			if oldest.Version.IsZero() || version.Older(in.Version, oldest.Version, version.Plain) {
				oldest = Release{Version: in.Version, Basis: o.Kind + " " + o.Name}
			}
		}
	}
	return oldest
}

// controlPlaneVersion is zero unless the object is a KubeadmControlPlane, or a Cluster whose
// topology may generate one.
func controlPlaneVersion(o *model.Object) version.Version {
	switch o.GroupKind() {
	case model.GroupKind{Group: "controlplane.cluster.x-k8s.io", Kind: "KubeadmControlPlane"}:
		return version.Read(o.Find("spec", "version").Text())
	case model.GroupKind{Group: "cluster.x-k8s.io", Kind: "Cluster"}:
		return version.Read(o.Find("spec", "topology", "version").Text())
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

// SameControlPlaneVersion reports whether two sides of an object ask for the same version.
func SameControlPlaneVersion(a, b *model.Object) bool {
	return version.SameString(controlPlaneVersion(a), controlPlaneVersion(b))
}

// HasControlPlaneVersion reports whether an object asks the kubeadm control plane provider for a
// version, which its release may not support.
func HasControlPlaneVersion(o *model.Object) bool { return !controlPlaneVersion(o).IsZero() }

// ChangesMinor reports whether two sides of a pool, a control plane or a Cluster ask for different
// minors of Kubernetes.
func ChangesMinor(a, b *model.Object) bool {
	if !strings.HasSuffix(a.Group(), "cluster.x-k8s.io") {
		return false
	}

	for _, path := range [][]string{{"spec", "version"}, {"spec", "topology", "version"}, {"spec", "template", "spec", "version"}} {
		if version.Read(a.Find(path...).Text()).Minor() != version.Read(b.Find(path...).Text()).Minor() {
			return true
		}
	}
	return false
}
