package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

var kubernetesTooOld = Rule{Meta: model.Meta{
	ID: provider.KubernetesTooOld, Severity: model.Error,
	Title: "Cluster API cannot bootstrap this Kubernetes version",
	Why: "From Cluster API v1.15, the kubeadm bootstrap provider returns an error below Kubernetes v1.31. Running machines stay, but the pool cannot scale up, roll or be remediated. " +
		"It is an error if the change introduces that, and a warning if the base has it too, if there is no base, or if the input shows only the version of the core controller.",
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
