package text

import (
	"cmp"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// startupAnnotation is copied into the health check by HyperShift's operator, which reverts direct edits.
const startupAnnotation = "hypershift.openshift.io/machine-health-check-node-startup-timeout"

// raiseStartupTimeout returns advice that names a Machine's node startup timeout, and where to edit it.
func raiseStartupTimeout(t *tree.Tree, m *tree.Object) string {
	check, shortest := t.StartupTimeout(m)
	raise := "raise the health check's node startup timeout"
	if check != nil {
		raise += " of " + duration.HumanDuration(shortest)
	}

	_, inTopology := cmp.Or(check, t.Pool).Label(wellknown.TopologyOwnedLabel)
	switch {
	case t.IsNodePool() && t.Pool.Condition("ReachedIgnitionEndpoint").False():
		return raise + " with the NodePool's annotation " + startupAnnotation +
			", and also in the MachineHealthCheck itself, which the operator does not update while ReachedIgnitionEndpoint is False"
	case t.IsNodePool():
		return raise + " with the NodePool's annotation " + startupAnnotation
	case inTopology:
		return raise + " in the Cluster's topology or its ClusterClass"
	case check == nil:
		return raise
	case check.Version() == "v1beta2":
		return raise + ": spec.checks.nodeStartupTimeoutSeconds of " + kindAndName(check.Object)
	}
	return raise + ": spec.nodeStartupTimeout of " + kindAndName(check.Object)
}
