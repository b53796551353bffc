package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// skewVersions returns the Kubernetes versions that a pool outside any topology and its control plane
// have after the change. Unknown versions are zero.
func (m *assessment) skewVersions(p *pool) (pool, controlPlaneVersion version.Version) {
	if c := m.newStore.find(model.ClusterKind, p.Namespace, p.Cluster); hasTopology(c) {
		controlPlaneVersion = ParseVersion(c.Get("spec", "topology", "version"))
	} else if controlPlane := m.effectiveControlPlane(p); controlPlane != nil {
		controlPlaneVersion = ParseVersion(VersionOf(controlPlane))
		if upgraded := m.autoUpgradedVersion(controlPlane); !upgraded.IsZero() { // AKS upgrades the pools too
			return AtLeast(ParseVersion(VersionOf(p.new)), upgraded), AtLeast(controlPlaneVersion, upgraded)
		}
	}
	return ParseVersion(VersionOf(p.new)), controlPlaneVersion
}

func (m *assessment) changesVersion(o *model.Object) bool {
	old, ok := m.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	return ok && engine.WithV(VersionOf(old).Text()) != engine.WithV(VersionOf(o).Text())
}

// effectiveControlPlane returns a standalone pool's control plane after the change, or nil. If its
// change is refused, that is the old object.
func (m *assessment) effectiveControlPlane(p *pool) *model.Object {
	controlPlane := m.desiredControlPlane(p)
	if controlPlane != nil && m.isObjectRefused(controlPlane) {
		return m.oldStore.find(controlPlane.GroupKind(), controlPlane.Namespace, controlPlane.Name)
	}
	return controlPlane
}

// desiredControlPlane finds a pool's control plane through its Cluster's reference, or else by the
// Cluster's name.
func (m *assessment) desiredControlPlane(p *pool) *model.Object {
	if c := m.newStore.find(model.ClusterKind, p.Namespace, p.Cluster); c != nil {
		ref := c.Get("spec", "controlPlaneRef")
		if o := m.newStore.find(model.RefKind(ref), p.Namespace, ref.Get("name").Text()); o != nil {
			return o
		}
	}

	for _, s := range m.newStore.layers {
		for _, o := range s.List(model.KubeadmControlPlaneKind, p.Namespace) {
			if m.clusterIndex.Of(o) == p.Cluster {
				return o
			}
		}
	}
	return nil
}

// autoUpgradedVersion returns the version that an AKS upgrade channel has upgraded a control plane to, or zero.
func (m *assessment) autoUpgradedVersion(controlPlane *model.Object) version.Version {
	stored := m.oldStore.find(controlPlane.GroupKind(), controlPlane.Namespace, controlPlane.Name)
	if stored == nil {
		return version.Version{}
	}
	return ParseVersion(stored.Find("status", "autoUpgradeVersion"))
}

// AtLeast raises a known version to a floor, which may be zero.
func AtLeast(v, floor version.Version) version.Version {
	if !v.IsZero() && version.Newer(floor, v, version.CoreOnly) {
		return floor
	}
	return v
}
