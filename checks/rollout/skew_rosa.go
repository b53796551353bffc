package rollout

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/version"
)

// rosaSkew is how many minors a ROSA pool may be behind its control plane.
const rosaSkew = 2

// outsideROSARange finds a ROSA pool that its controller does not reconcile. It has its OpenShift
// version in the ROSAMachinePool. Source: validateMachinePoolSpec of the AWS provider.
func (m *model) outsideROSARange(p *pool) (checks.Finding, bool) {
	if poolInfrastructure(p) != "ROSAMachinePool" || p.Rolls == Refused {
		return checks.Finding{}, false
	}
	infra, plane := m.after.resolve(p.new, infrastructurePath...), m.planeOf(p)
	if infra == nil || plane == nil {
		return checks.Finding{}, false
	}
	pool, server := parse(versionOf(infra)), parse(versionOf(plane))
	if pool.IsZero() || server.IsZero() {
		return checks.Finding{}, false
	}
	var limit string
	switch {
	case version.Newer(pool, server, version.Plain):
		limit = "newer than its control plane"
	case version.SameMajor(pool, server) && version.Skew(server, pool) > rosaSkew:
		limit = "more than two minors behind its control plane"
	default:
		return checks.Finding{}, false
	}
	asks := p.old == nil || m.moved(infra)
	if !asks && !m.moved(plane) {
		return checks.Finding{}, false
	}
	at := versionOf(infra)
	f := checks.Finding{
		Message: fmt.Sprintf("%s %s asks for %s while its control plane asks for %s: ROSA does not reconcile a pool that is %s", infra.Kind, infra.Name, pool, server, limit),
		Object:  infra.Ref(), Field: at.Path(), Position: infra.At(at),
		Related: []checks.Related{{Subject: plane.Kind + "/" + plane.Name, Position: plane.At(versionOf(plane)), Message: "the control plane"}},
	}
	if !asks {
		f.Severity = checks.Warning
	}
	return f, true
}
