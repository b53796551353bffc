package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

var kubernetesTooOld = Rule{Meta: model.Meta{
	ID: provider.KubernetesTooOld, Severity: model.Error, Assumes: model.AssumesState, IfStanding: model.WarnsUnlessRolled,
	Title: "This release of Cluster API cannot create machines with such an old Kubernetes version",
	Why: "From Cluster API v1.15, the kubeadm bootstrap provider fails for Kubernetes versions older than v1.31. The existing machines keep running, but the pool cannot scale up or replace any machine. " +
		"The finding is an error if your change introduces the problem. It is a warning if the problem existed before, or if the state before the change is unknown. " +
		"It is also a warning if the input shows the release of Cluster API's core controller, but not the release of its kubeadm providers.",
	Fix:    "Upgrade the pool to Kubernetes v1.31 or later before you upgrade Cluster API.",
	Source: "Cluster API pull request 14083",
	Fails:  sample.Update([]string{sample.KubeadmProvider("v1.15.0"), sample.ControlPlane{Version: "v1.30.9"}.YAML()}, []string{sample.KubeadmProvider("v1.14.2"), sample.ControlPlane{Version: "v1.30.9"}.YAML()}),
	Passes: sample.Update([]string{sample.KubeadmProvider("v1.15.0"), sample.ControlPlane{Version: "v1.31.9"}.YAML()}, []string{sample.KubeadmProvider("v1.14.2"), sample.ControlPlane{Version: "v1.31.9"}.YAML()}),
}, Check: eachControllerConflict(provider.KubernetesTooOld, func(c controllerConflict, out *model.Sink) {
	out.Report(c.finding(describeMachinesAt(c.pool, c.step)+" cannot be created", c.pool.IsCreated() || workedBefore(c)))
})}

// workedBefore reports whether the pool could certainly create machines before the change.
func workedBefore(c controllerConflict) bool {
	if c.pool.Before().Version.IsZero() || c.oldRelease.Version.IsZero() {
		return false
	}
	return c.entersAffectedVersions() || !c.CoversRelease(c.oldRelease.Version)
}
