package rules

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// raisedTogether warns about pools that wait for their control plane.
var raisedTogether = Rule{Meta: model.Meta{
	ID: "rollout/raised-together", Severity: model.Warning,
	Title:  "A control plane and its workers get a new version in one change",
	Why:    "Without a topology nothing sequences the upgrade. A MachineDeployment's new Machines wait until the control plane is stable; with maxSurge 0 it runs below capacity for all that time. A MachinePool has no preflight checks and does not wait, so its nodes can be a minor version ahead of the API server.",
	Fix:    "Split the change: upgrade the control plane first, and the workers once it is stable.",
	Source: "preflight checks of MachineSets, Cluster API " + compare.ClusterAPI,
	Fails:  sample.Update([]string{sample.Workers{Version: "v1.32.4"}.YAML(), sample.Plane{Version: "v1.32.4"}.YAML()}, []string{sample.Workers{}.YAML(), sample.Plane{}.YAML()}),
	Passes: sample.Update([]string{sample.Workers{Version: "v1.32.4"}.YAML(), sample.Plane{Version: "v1.32.4"}.YAML()}, []string{sample.Workers{}.YAML(), sample.Plane{Version: "v1.32.4"}.YAML()}),
}, Check: eachPlain(func(change *compare.Change, p compare.Pool, out *model.Sink) {
	plane := p.ControlPlane()
	if plane == nil {
		return
	}
	if !change.Moved(p.Object) || !change.Moved(plane) {
		return
	}

	var f model.Finding
	found := false
	switch p.Kind {
	case compare.DeploymentKind.Kind:
		f = waitsFor(p, plane)
		found = p.Rolls == compare.Yes
	case compare.MachinePoolKind.Kind:
		f, found = overtakes(change, p, plane)
	}

	if found {
		f.Related = []model.Related{{Subject: plane.Kind + "/" + plane.Name, Position: plane.At(compare.VersionOf(plane)), Message: "changes too"}}
		out.Report(f)
	}
})}

// MachinePools have no preflight checks, so only their provider can keep them from getting
// ahead of the control plane.

// overtakes finds a MachinePool that goes to a minor which its control plane reaches in the
// same change. A kubelet may be a patch ahead of the API server.
func overtakes(change *compare.Change, p compare.Pool, plane *model.Object) (model.Finding, bool) {
	oldPlane := change.Before.Find(plane.GroupKind(), plane.Namespace, plane.Name)
	pool, server := p.SkewVersions()
	if oldPlane == nil || p.Rolls == compare.Refused {
		return model.Finding{}, false
	}
	if p.Empty() || compare.TooFar(pool, server) {
		return model.Finding{}, false
	}

	running := compare.NotBelow(compare.ParseVersion(compare.VersionOf(oldPlane)), change.AutoUpgraded(plane))
	bothKnown := !running.IsZero() && !pool.IsZero()
	if !bothKnown || version.Skew(running, pool) >= 0 {
		return model.Finding{}, false
	}
	if kind := poolInfrastructure(p); strings.Contains(kind, "Managed") || strings.HasPrefix(kind, "ROSA") {
		f := p.Finding(compare.VersionOf(p.Object), fmt.Sprintf("%s asks for %s before its control plane runs it: expect errors from the managed service until then", p.Title(), pool))
		f.Severity = model.Info
		return f, true
	}

	return p.Finding(compare.VersionOf(p.Object), fmt.Sprintf(
		"nothing makes %s wait for its control plane: nodes at %s may start while the API server is still at %s, and fail to join", p.Title(), pool, running)), true
}

func waitsFor(p compare.Pool, plane *model.Object) model.Finding {
	f := p.Finding(compare.VersionOf(p.Object), "the new machines of "+p.Name+" wait until the control plane is stable at "+compare.VersionOf(plane).Text())
	if poolspec.OwnStrategy(p.Object).MaxSurge.IsZero() {
		f.Message += ", and with maxSurge 0 old machines are deleted before that"
	}
	return f
}
