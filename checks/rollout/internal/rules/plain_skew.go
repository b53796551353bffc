package rules

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// plainSkew compares pools with their control plane where no topology does.
var plainSkew = Rule{Meta: model.Meta{
	ID: "rollout/plain-skew", Severity: model.Error,
	Title:  "A pool and its control plane violate the version skew policy",
	Why:    "A kubelet must not be newer than the API server, or more than three minor versions older. Without a topology the webhooks accept this, but the MachineSet preflight checks block every new Machine. If the control plane's own change is refused, its old version counts. AKS also refuses a pool that is only a patch ahead, which is a warning; the version that its upgrade channel has reached counts. A ROSA pool must be between two minors below its control plane and the control plane's exact version.",
	Fix:    "Upgrade the control plane first, then the pool.",
	Source: "Kubernetes version skew policy; preflight checks of Cluster API " + compare.ClusterAPI,
	Fails:  sample.Update([]string{sample.Workers{Version: "v1.33.0"}.YAML(), sample.Plane{}.YAML()}, []string{sample.Workers{}.YAML(), sample.Plane{}.YAML()}),
	Passes: sample.Update([]string{sample.Workers{Version: "v1.32.4"}.YAML(), sample.Plane{}.YAML()}, []string{sample.Workers{}.YAML(), sample.Plane{}.YAML()}),
}, Check: eachPlain(func(change *compare.Change, p compare.Pool, out *model.Sink) {
	if f, ok := skewed(change, p); ok {
		out.Report(f)
	}
	if f, ok := patchAboveAKS(change, p); ok {
		out.Report(f)
	}
	if f, ok := outsideROSARange(change, p); ok {
		out.Report(f)
	}
})}

// skewed finds a pool that a change of itself or of its control plane takes too far. It
// is an error where its own new machines cannot be made.
func skewed(change *compare.Change, p compare.Pool) (model.Finding, bool) {
	if p.InTopology() || p.Rolls == compare.Refused {
		return model.Finding{}, false
	}

	pool, server := p.SkewVersions()
	plane := p.ControlPlane()
	if plane == nil || !compare.TooFar(pool, server) {
		return model.Finding{}, false
	}
	if keepsBothVersions(change, p, plane) {
		return model.Finding{}, false
	}

	asks := "asks for"
	whose := "the control plane"
	if change.Refuses(plane) {
		asks = "stays at"
		whose = "the control plane, whose change is refused"
	}

	f := p.Finding(compare.VersionOf(p.Object), fmt.Sprintf("%s %s asks for %s while its control plane %s %s", p.Kind, p.Name, pool, asks, server))
	f.Related = []model.Related{{Subject: plane.Kind + "/" + plane.Name, Position: plane.At(compare.VersionOf(plane)), Message: whose}}
	if p.Old != nil && !change.Moved(p.Object) {
		f.Severity = model.Warning
	}
	if version.Skew(server, pool) < 0 && mayBeAhead(change, plane) {
		f.Message += ", unless its upgrade channel has moved it on, which the base does not show"
		f.Severity = model.Warning
	}
	return f, true
}

// keepsBothVersions reports whether a pool exists, and neither it nor its control plane gets a new version.
func keepsBothVersions(change *compare.Change, p compare.Pool, plane *model.Object) bool {
	poolStays := p.Old != nil && !change.Moved(p.Object)
	return poolStays && !change.Moved(plane)
}

// patchAboveAKS finds an AKS pool with a higher patch version than its control plane.
// Kubernetes allows that, and AKS does not.
func patchAboveAKS(change *compare.Change, p compare.Pool) (model.Finding, bool) {
	kind := poolInfrastructure(p)
	onAKS := kind == "AzureManagedMachinePool" || kind == "AzureASOManagedMachinePool"
	if p.Rolls == compare.Refused || !onAKS {
		return model.Finding{}, false
	}

	plane := p.ControlPlane()
	if plane == nil || strings.Count(compare.VersionOf(plane).Text(), ".") < 2 { // without a patch, AKS takes the latest
		return model.Finding{}, false
	}
	if keepsBothVersions(change, p, plane) {
		return model.Finding{}, false
	}

	pool, server := p.SkewVersions()
	sameMinor := !server.IsZero() && pool.MinorString() == server.MinorString()
	if !sameMinor || pool.Patch() <= server.Patch() {
		return model.Finding{}, false
	}

	f := p.Finding(compare.VersionOf(p.Object), fmt.Sprintf("%s %s asks for %s while its control plane is at %s: AKS refuses a pool that is newer, even by a patch", p.Kind, p.Name, pool, server))
	f.Severity = model.Warning // an upgrade channel may have moved the control plane on
	f.Related = []model.Related{{Subject: plane.Kind + "/" + plane.Name, Position: plane.At(compare.VersionOf(plane)), Message: "the control plane"}}
	return f, true
}

// mayBeAhead reports whether an upgrade channel may have taken a control plane to a newer minor,
// which only its status would show.
func mayBeAhead(change *compare.Change, plane *model.Object) bool {
	stored := change.Before.Find(plane.GroupKind(), plane.Namespace, plane.Name)
	if stored == nil || stored.Find("status").Exists() {
		return false
	}
	channel := stored.Find("spec", "autoUpgradeProfile", "upgradeChannel").Text()
	return channel == "stable" || channel == "rapid"
}

func poolInfrastructure(p compare.Pool) string {
	return p.Object.Get("spec", "template", "spec", "infrastructureRef", "kind").Text()
}

// rosaSkew is how many minors a ROSA pool may be behind its control plane.
const rosaSkew = 2

// outsideROSARange finds a ROSA pool that its controller does not reconcile. It has its OpenShift
// version in the ROSAMachinePool. Source: validateMachinePoolSpec of the AWS provider.
func outsideROSARange(change *compare.Change, p compare.Pool) (model.Finding, bool) {
	if poolInfrastructure(p) != "ROSAMachinePool" || p.Rolls == compare.Refused {
		return model.Finding{}, false
	}

	infra := change.After.Resolve(p.Object, compare.InfrastructurePath...)
	plane := p.ControlPlane()
	if infra == nil || plane == nil {
		return model.Finding{}, false
	}

	pool := compare.ParseVersion(compare.VersionOf(infra))
	server := compare.ParseVersion(compare.VersionOf(plane))
	if pool.IsZero() || server.IsZero() {
		return model.Finding{}, false
	}

	var limit string
	switch {
	case version.Newer(pool, server, version.Plain):
		limit = "newer than its control plane"
	case version.SameMajor(pool, server) && version.Skew(server, pool) > rosaSkew:
		limit = "more than two minors behind its control plane"
	default:
		return model.Finding{}, false
	}

	asks := p.Old == nil || change.Moved(infra)
	if !asks && !change.Moved(plane) {
		return model.Finding{}, false
	}

	at := compare.VersionOf(infra)
	f := model.Finding{
		Message: fmt.Sprintf("%s %s asks for %s while its control plane asks for %s: ROSA does not reconcile a pool that is %s", infra.Kind, infra.Name, pool, server, limit),
		Object:  infra.Ref(), Field: at.Path(), Position: infra.At(at),
		Related: []model.Related{{Subject: plane.Kind + "/" + plane.Name, Position: plane.At(compare.VersionOf(plane)), Message: "the control plane"}},
	}
	if !asks {
		f.Severity = model.Warning
	}
	return f, true
}
