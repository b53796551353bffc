package install

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/version"
)

var (
	// firstWithoutKubeadmV1beta3 writes only kubeadm's configuration v1beta4, which came with
	// Kubernetes v1.31.
	firstWithoutKubeadmV1beta3 = version.Read("v1.15.0")
	firstWithKubeadmV1beta4    = version.Read("v1.31.0")

	bootstrapProviderKind = checks.GroupKind{Group: operatorGroup, Kind: "BootstrapProvider"}
)

// Bootstrapper is the release of the kubeadm bootstrap provider.
type Bootstrapper struct {
	Release
	// Assumed is true if it is that of the core controller, with which it is released.
	Assumed bool
}

// KubeadmBootstrapper asks the first side that shows a release.
func KubeadmBootstrapper(sides ...*checks.Snapshot) Bootstrapper {
	for _, side := range sides {
		if oldest := oldestBootstrapper(side); !oldest.Version.IsZero() {
			return Bootstrapper{Release: oldest}
		}
	}
	for _, side := range sides {
		if oldest, _ := CoreReleases(side); !oldest.Version.IsZero() {
			return Bootstrapper{Release: oldest, Assumed: true}
		}
	}
	return Bootstrapper{}
}

func oldestBootstrapper(s *checks.Snapshot) (oldest Release) {
	for _, kind := range []checks.GroupKind{DeploymentKind, inventoryKind, bootstrapProviderKind, turtlesKind} {
		for _, o := range s.List(kind, "") {
			in := Of(o)
			if in == nil || in.Controller.Name != "bootstrap-kubeadm" || in.Version.IsZero() {
				continue
			}
			if oldest.Version.IsZero() || version.Older(in.Version, oldest.Version, version.Plain) {
				oldest = Release{Version: in.Version, Basis: o.Kind + " " + o.Name}
			}
		}
	}
	return oldest
}

// OldestKubernetes is zero if no limit is known.
func (b Bootstrapper) OldestKubernetes() version.Version {
	if b.Version.IsZero() || version.Older(b.Version, firstWithoutKubeadmV1beta3, version.CoreOnly) {
		return version.Version{}
	}
	return firstWithKubeadmV1beta4
}

// Refuses reports whether the release is known to bootstrap no machine of a version.
func (b Bootstrapper) Refuses(kubernetes version.Version) bool {
	oldest := b.OldestKubernetes()
	return !oldest.IsZero() && !kubernetes.IsZero() && version.Older(kubernetes, oldest, version.CoreOnly)
}
