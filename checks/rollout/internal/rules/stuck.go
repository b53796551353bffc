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
	Why: "The change is accepted and a new MachineSet is created, but its preflight checks block every Machine: kubeadm only joins a control plane of the same minor version, " +
		"and in a Cluster with a topology the versions must match exactly. The old machines stay, or with maxSurge 0 are deleted without a replacement.",
	Fix:    "Set the pool to the control plane's version, in this change or an earlier one. The annotation " + wellknown.SkipPreflightChecksAnnotation + " skips the checks.",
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
	out.Report(p.Finding(compare.VersionOf(p.Object), fmt.Sprintf("preflight checks block new machines of %s: its version is %s and the control plane's is %s", p.Title(), poolVersion, controlPlaneVersion)))
})}
