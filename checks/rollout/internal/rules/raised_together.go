package rules

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/preflight"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var raisedTogether = Rule{Meta: model.Meta{
	ID: "rollout/raised-together", Severity: model.Warning, NeedsBase: true,
	Title: "A control plane and its workers get a new version in one change",
	Why: "In a Cluster without a ClusterClass, Cluster API does not upgrade the control plane and the workers in sequence. " +
		"The new Machines of a MachineDeployment wait until the control plane has finished its upgrade. With maxSurge: 0, old machines are deleted first, so the pool runs below capacity for all that time. " +
		"A MachinePool does not wait at all, so its nodes can be a minor version ahead of the API server.",
	Fix:    "Split the change: upgrade the control plane first, and upgrade the workers once the control plane has finished.",
	Source: "preflight checks of MachineSets, Cluster API " + compare.ClusterAPI,
	Fails:  sample.Update([]string{sample.Workers{Version: "v1.32.4"}.YAML(), sample.ControlPlane{Version: "v1.32.4"}.YAML()}, []string{sample.Workers{}.YAML(), sample.ControlPlane{}.YAML()}),
	Passes: sample.Update([]string{sample.Workers{Version: "v1.32.4"}.YAML(), sample.ControlPlane{Version: "v1.32.4"}.YAML()}, []string{sample.Workers{}.YAML(), sample.ControlPlane{Version: "v1.32.4"}.YAML()}),
}, Check: eachStandalonePool(func(change *compare.Change, p compare.Pool, out *model.Sink) {
	controlPlane := p.ControlPlane()
	if controlPlane == nil {
		return
	}
	if !change.ChangesVersion(p.Object) || !change.ChangesVersion(controlPlane) {
		return
	}

	if lowersVersion(change, controlPlane) {
		return // That is no upgrade, and rollout/version-lowered reports it.
	}

	var f model.Finding
	found := false
	switch p.Kind {
	case model.MachineDeploymentKind.Kind:
		f = waitingFinding(p, controlPlane)
		found = p.Rolls == compare.Yes
	case model.MachinePoolKind.Kind:
		f, found = overtakingFinding(change, p, controlPlane)
	}

	if found {
		f.Related = []model.Related{{Subject: controlPlane.Kind + "/" + controlPlane.Name, Position: controlPlane.At(compare.VersionOf(controlPlane)), Message: "the control plane, whose version changes too"}}
		f.Fix = &model.Fix{Description: "upgrade the control plane first, and change the pool's version once that upgrade has finished"}
		out.Report(f)
	}
})}

// overtakingFinding reports a MachinePool that goes to a minor which its control plane only
// reaches in the same change. MachinePools have no preflight checks, so nothing makes them wait.
// Patch versions are ignored, because a kubelet may be a patch ahead of the API server.
func overtakingFinding(change *compare.Change, p compare.Pool, controlPlane *model.Object) (model.Finding, bool) {
	oldControlPlane := change.Before.Find(controlPlane.GroupKind(), controlPlane.Namespace, controlPlane.Name)
	poolVersion, controlPlaneVersion := p.SkewVersions()
	if oldControlPlane == nil || p.Rolls == compare.Refused {
		return model.Finding{}, false
	}
	if p.Empty() {
		return model.Finding{}, false
	}
	if preflight.ExceedsSkewPolicy(poolVersion, controlPlaneVersion) {
		return model.Finding{}, false // The skew outlasts the upgrade, which another rule reports.
	}

	// An upgrade channel of AKS may have taken the control plane beyond the version in its spec.
	specified := compare.ParseVersion(compare.VersionOf(oldControlPlane))
	running := compare.AtLeast(specified, change.AutoUpgradedVersion(controlPlane))
	bothKnown := !running.IsZero() && !poolVersion.IsZero()
	poolIsMinorAhead := bothKnown && version.Skew(running, poolVersion) < 0
	if !poolIsMinorAhead {
		return model.Finding{}, false
	}
	kind := infrastructureKind(p)
	if strings.Contains(kind, "Managed") || strings.HasPrefix(kind, "ROSA") { // It is a managed service.
		f := p.Finding(compare.VersionOf(p.Object), fmt.Sprintf("%s would ask for %s before its control plane runs that version, so expect errors from the managed Kubernetes service until the control plane is upgraded", p.Title(), poolVersion))
		f.Severity = model.Info
		return f, true
	}

	return p.Finding(compare.VersionOf(p.Object), fmt.Sprintf(
		"%s would not wait for the upgrade of its control plane, so nodes at %s may start while the API server is still at %s, and fail to join", p.Title(), poolVersion, running)), true
}

func waitingFinding(p compare.Pool, controlPlane *model.Object) model.Finding {
	f := p.Finding(compare.VersionOf(p.Object), "the new machines of "+p.Name+" would wait until the control plane has finished its upgrade to "+compare.VersionOf(controlPlane).Text())
	if poolspec.OwnStrategy(p.Object).MaxSurge.IsZero() {
		f.Message += "; with maxSurge: 0, old machines are deleted first, so the pool would run below capacity while it waits"
	}
	return f
}
