package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// TooFar reports whether two versions are further apart than Kubernetes supports.
func TooFar(pool, server version.Version) bool {
	bothKnown := !pool.IsZero() && !server.IsZero()
	if !bothKnown || !version.SameMajor(pool, server) {
		return false
	}

	skew := version.Skew(server, pool)
	return skew < 0 || skew > version.PolicySkew(pool)
}

// sides are the versions of a pool and of its control plane after the change, zero where
// they are not known.
func (m *assessment) sides(p *pool) (pool, server version.Version) {
	if c := m.after.find(ClusterKind, p.Namespace, p.Cluster); managed(c) {
		server = ParseVersion(c.Get("spec", "topology", "version"))
	} else if plane := m.planeOf(p); plane != nil {
		server = ParseVersion(VersionOf(plane))
		if upgraded := m.autoUpgraded(plane); !upgraded.IsZero() { // the channel upgrades the pools too
			return NotBelow(ParseVersion(VersionOf(p.new)), upgraded), NotBelow(server, upgraded)
		}
	}
	return ParseVersion(VersionOf(p.new)), server
}

// moved reports whether the version of an object changes.
func (m *assessment) moved(o *model.Object) bool {
	old, ok := m.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	return ok && engine.WithV(VersionOf(old).Text()) != engine.WithV(VersionOf(o).Text())
}

// planeOf is the control plane of a plain pool after the change, nil when not known. One
// whose change is refused stays as it is.
func (m *assessment) planeOf(p *pool) *model.Object {
	plane := m.asked(p)
	if plane != nil && m.refuses(plane) {
		return m.before.find(plane.GroupKind(), plane.Namespace, plane.Name)
	}
	return plane
}

// asked is the control plane as the change wants it.
func (m *assessment) asked(p *pool) *model.Object {
	if c := m.after.find(ClusterKind, p.Namespace, p.Cluster); c != nil {
		ref := c.Get("spec", "controlPlaneRef")
		if o := m.after.find(model.RefKind(ref), p.Namespace, ref.Get("name").Text()); o != nil {
			return o
		}
	}

	for _, s := range m.after.layers {
		for _, o := range s.List(KubeadmPlaneKind, p.Namespace) {
			if m.clusters.Of(o) == p.Cluster {
				return o
			}
		}
	}
	return nil
}

// refuses reports whether admission refuses the change of an object.
func (m *assessment) refuses(o *model.Object) bool {
	return slices.ContainsFunc(m.refusals, func(r Refusal) bool { return r.Object.Reference() == o.Reference() })
}

// autoUpgraded is the version to which an upgrade channel of AKS has taken a control plane,
// zero if the base shows none.
func (m *assessment) autoUpgraded(plane *model.Object) version.Version {
	stored := m.before.find(plane.GroupKind(), plane.Namespace, plane.Name)
	if stored == nil {
		return version.Version{}
	}
	return ParseVersion(stored.Find("status", "autoUpgradeVersion"))
}

// NotBelow raises a known version to a floor, which may be zero.
func NotBelow(v, floor version.Version) version.Version {
	if !v.IsZero() && version.Newer(floor, v, version.CoreOnly) {
		return floor
	}
	return v
}
