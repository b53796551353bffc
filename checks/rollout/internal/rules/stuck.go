package rules

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var stuckRollout = Rule{Meta: model.Meta{
	ID: "rollout/stuck", Severity: model.Warning,
	Title: "A rollout starts but cannot create machines",
	Why: "Cluster API accepts the change and creates a new MachineSet, but its preflight checks block every new Machine because the pool's version differs from the control plane's. " +
		"With kubeadm, the pool and the control plane must have the same minor version. In a Cluster with a ClusterClass, the versions must match exactly. " +
		"The old machines keep running or, with maxSurge: 0, are deleted without a replacement.",
	Fix:    "Set the pool to the control plane's version, in this change or an earlier one. To skip the preflight checks instead, make sure that a node of the pool's version can join this control plane, and add the annotation " + wellknown.SkipPreflightChecksAnnotation + " to the MachineDeployment.",
	Source: "preflight checks of MachineSets, Cluster API " + compare.ClusterAPI,
	Fails:  sample.Update([]string{sample.Workers{Version: "v1.31.9"}.YAML(), sample.ControlPlane{Version: "v1.32.1"}.YAML()}, []string{sample.Workers{}.YAML(), sample.ControlPlane{Version: "v1.32.1"}.YAML()}),
	Passes: sample.Update([]string{sample.Workers{Version: "v1.32.0"}.YAML(), sample.ControlPlane{Version: "v1.32.1"}.YAML()}, []string{sample.Workers{}.YAML(), sample.ControlPlane{Version: "v1.32.1"}.YAML()}),
}, Check: eachPool(func(change *compare.Change, p compare.Pool, out *model.Sink) {
	if !p.Stuck {
		return
	}
	if _, hasSkewFinding := skewFinding(change, p); hasSkewFinding {
		return
	}
	poolVersion, controlPlaneVersion := p.SkewVersions()
	out.Report(p.Finding(compare.VersionOf(p.Object), fmt.Sprintf("Cluster API's preflight checks would block new machines of %s, because the pool is at %s and the control plane at %s", p.Title(), poolVersion, controlPlaneVersion)))
})}
