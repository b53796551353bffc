package rollout

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/version"
)

// plainSkew compares pools with their control plane where no topology does.
var plainSkew = Rule{Meta: checks.Meta{
	ID: "rollout/plain-skew", Severity: checks.Error,
	Title:  "A pool and its control plane violate the version skew policy",
	Why:    "A kubelet must not be newer than the API server, or more than three minor versions older. Without a topology the webhooks accept this, but the MachineSet preflight checks block every new Machine. If the control plane's own change is refused, its old version counts. AKS also refuses a pool that is only a patch ahead, which is a warning; the version that its upgrade channel has reached counts. A ROSA pool must be between two minors below its control plane and the control plane's exact version.",
	Fix:    "Upgrade the control plane first, then the pool.",
	Source: "Kubernetes version skew policy; preflight checks of Cluster API " + ClusterAPI,
	Fails:  update([]string{workers{version: "v1.33.0"}.yaml(), plane{}.yaml()}, []string{workers{}.yaml(), plane{}.yaml()}),
	Passes: update([]string{workers{version: "v1.32.4"}.yaml(), plane{}.yaml()}, []string{workers{}.yaml(), plane{}.yaml()}),
}, Check: eachPlain(func(m *model, p *pool, out *checks.Sink) {
	if f, ok := m.skewed(p); ok {
		out.Report(f)
	}
	if f, ok := m.patchAboveAKS(p); ok {
		out.Report(f)
	}
	if f, ok := m.outsideROSARange(p); ok {
		out.Report(f)
	}
})}

// skewed finds a pool that a change of itself or of its control plane takes too far. It
// is an error where its own new machines cannot be made.
func (m *model) skewed(p *pool) (checks.Finding, bool) {
	if p.topology != nil || p.Rolls == Refused {
		return checks.Finding{}, false
	}
	pool, server := m.sides(p)
	plane := m.planeOf(p)
	if plane == nil || !tooFar(pool, server) || p.old != nil && !m.moved(p.new) && !m.moved(plane) {
		return checks.Finding{}, false
	}
	asks, whose := "asks for", "the control plane"
	if m.refuses(plane) {
		asks, whose = "stays at", "the control plane, whose change is refused"
	}
	f := p.finding(versionOf(p.new), fmt.Sprintf("%s %s asks for %s while its control plane %s %s", p.Kind, p.Name, pool, asks, server))
	f.Related = []checks.Related{{Subject: plane.Kind + "/" + plane.Name, Position: plane.At(versionOf(plane)), Message: whose}}
	if p.old != nil && !m.moved(p.new) {
		f.Severity = checks.Warning
	}
	if version.Skew(server, pool) < 0 && m.mayBeAhead(plane) {
		f.Message += ", unless its upgrade channel has moved it on, which the base does not show"
		f.Severity = checks.Warning
	}
	return f, true
}

// tooFar reports whether two versions are further apart than Kubernetes supports.
func tooFar(pool, server version.Version) bool {
	skew := version.Skew(server, pool)
	return !pool.IsZero() && !server.IsZero() && version.SameMajor(pool, server) && (skew < 0 || skew > version.PolicySkew(pool))
}

// sides are the versions of a pool and of its control plane after the change, zero where
// they are not known.
func (m *model) sides(p *pool) (pool, server version.Version) {
	if c := m.after.find(clusterKind, p.Namespace, p.Cluster); managed(c) {
		server = parse(c.Get("spec", "topology", "version"))
	} else if plane := m.planeOf(p); plane != nil {
		server = parse(versionOf(plane))
		if upgraded := m.autoUpgraded(plane); !upgraded.IsZero() { // the channel upgrades the pools too
			return notBelow(parse(versionOf(p.new)), upgraded), notBelow(server, upgraded)
		}
	}
	return parse(versionOf(p.new)), server
}

// moved reports whether the version of an object changes.
func (m *model) moved(o *checks.Object) bool {
	old, ok := m.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	return ok && engine.WithV(versionOf(old).Text()) != engine.WithV(versionOf(o).Text())
}

// planeOf is the control plane of a plain pool after the change, nil when not known. One
// whose change is refused stays as it is.
func (m *model) planeOf(p *pool) *checks.Object {
	plane := m.asked(p)
	if plane != nil && m.refuses(plane) {
		return m.before.find(plane.GroupKind(), plane.Namespace, plane.Name)
	}
	return plane
}

// asked is the control plane as the change wants it.
func (m *model) asked(p *pool) *checks.Object {
	if c := m.after.find(clusterKind, p.Namespace, p.Cluster); c != nil {
		ref := c.Get("spec", "controlPlaneRef")
		if o := m.after.find(checks.RefKind(ref), p.Namespace, ref.Get("name").Text()); o != nil {
			return o
		}
	}
	for _, s := range m.after.layers {
		for _, o := range s.List(kubeadmPlaneKind, p.Namespace) {
			if m.clusters.Of(o) == p.Cluster {
				return o
			}
		}
	}
	return nil
}

// refuses reports whether admission refuses the change of an object.
func (m *model) refuses(o *checks.Object) bool {
	return slices.ContainsFunc(m.refusals, func(r refusal) bool { return r.object.Reference() == o.Reference() })
}
