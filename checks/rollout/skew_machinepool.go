package rollout

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/version"
)

// MachinePools have no preflight checks, so only their provider can keep them from getting
// ahead of the control plane.

// overtakes finds a MachinePool that goes to a minor which its control plane reaches in the
// same change. A kubelet may be a patch ahead of the API server.
func (m *model) overtakes(p *pool, plane *checks.Object) (checks.Finding, bool) {
	oldPlane := m.before.find(plane.GroupKind(), plane.Namespace, plane.Name)
	pool, server := m.sides(p)
	if oldPlane == nil || p.Rolls == Refused || p.Empty() || tooFar(pool, server) {
		return checks.Finding{}, false
	}
	running := notBelow(parse(versionOf(oldPlane)), m.autoUpgraded(plane))
	if running.IsZero() || pool.IsZero() || version.Skew(running, pool) >= 0 {
		return checks.Finding{}, false
	}
	if kind := poolInfrastructure(p); strings.Contains(kind, "Managed") || strings.HasPrefix(kind, "ROSA") {
		f := p.finding(versionOf(p.new), fmt.Sprintf("%s asks for %s before its control plane runs it: expect errors from the managed service until then", p.title(), pool))
		f.Severity = checks.Info
		return f, true
	}
	return p.finding(versionOf(p.new), fmt.Sprintf(
		"nothing makes %s wait for its control plane: nodes at %s may start while the API server is still at %s, and fail to join", p.title(), pool, running)), true
}

// patchAboveAKS finds an AKS pool with a higher patch version than its control plane.
// Kubernetes allows that, and AKS does not.
func (m *model) patchAboveAKS(p *pool) (checks.Finding, bool) {
	kind := poolInfrastructure(p)
	if p.Rolls == Refused || (kind != "AzureManagedMachinePool" && kind != "AzureASOManagedMachinePool") {
		return checks.Finding{}, false
	}
	plane := m.planeOf(p)
	if plane == nil || strings.Count(versionOf(plane).Text(), ".") < 2 { // without a patch, AKS takes the latest
		return checks.Finding{}, false
	}
	if p.old != nil && !m.moved(p.new) && !m.moved(plane) {
		return checks.Finding{}, false
	}
	pool, server := m.sides(p)
	if server.IsZero() || pool.MinorString() != server.MinorString() || pool.Patch() <= server.Patch() {
		return checks.Finding{}, false
	}
	f := p.finding(versionOf(p.new), fmt.Sprintf("%s %s asks for %s while its control plane is at %s: AKS refuses a pool that is newer, even by a patch", p.Kind, p.Name, pool, server))
	f.Severity = checks.Warning // an upgrade channel may have moved the control plane on
	f.Related = []checks.Related{{Subject: plane.Kind + "/" + plane.Name, Position: plane.At(versionOf(plane)), Message: "the control plane"}}
	return f, true
}

// autoUpgraded is the version to which an upgrade channel of AKS has taken a control plane,
// zero if the base shows none.
func (m *model) autoUpgraded(plane *checks.Object) version.Version {
	stored := m.before.find(plane.GroupKind(), plane.Namespace, plane.Name)
	if stored == nil {
		return version.Version{}
	}
	return parse(stored.Find("status", "autoUpgradeVersion"))
}

// mayBeAhead reports whether an upgrade channel may have taken a control plane to a newer minor,
// which only its status would show.
func (m *model) mayBeAhead(plane *checks.Object) bool {
	stored := m.before.find(plane.GroupKind(), plane.Namespace, plane.Name)
	if stored == nil || stored.Find("status").Exists() {
		return false
	}
	channel := stored.Find("spec", "autoUpgradeProfile", "upgradeChannel").Text()
	return channel == "stable" || channel == "rapid"
}

// notBelow raises a known version to a floor, which may be zero.
func notBelow(v, floor version.Version) version.Version {
	if !v.IsZero() && version.Newer(floor, v, version.CoreOnly) {
		return floor
	}
	return v
}

func poolInfrastructure(p *pool) string {
	return p.new.Get("spec", "template", "spec", "infrastructureRef", "kind").Text()
}
