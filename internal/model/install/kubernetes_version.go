package install

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Not every release of a controller supports every version of Kubernetes. The functions of this file tell
// whether a manifest asks for a version for which the installed release matters.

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

// HasControlPlaneVersion reports whether an object asks the kubeadm control plane provider for a
// version, which its release may not support.
func HasControlPlaneVersion(o *model.Object) bool { return !controlPlaneVersion(o).IsZero() }

// SameControlPlaneVersion reports whether two versions of an object ask for the same control plane version.
func SameControlPlaneVersion(a, b *model.Object) bool {
	return version.SameText(controlPlaneVersion(a), controlPlaneVersion(b))
}

// controlPlaneVersion returns the Kubernetes version of a KubeadmControlPlane, or of a Cluster whose
// topology may generate one. It is zero for other objects.
func controlPlaneVersion(o *model.Object) version.Version {
	switch o.GroupKind() {
	case model.KubeadmControlPlaneKind:
		return version.ParseOrZero(o.Find("spec", "version").Text())
	case model.ClusterKind:
		return version.ParseOrZero(o.Find("spec", "topology", "version").Text())
	}
	return version.Version{}
}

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
