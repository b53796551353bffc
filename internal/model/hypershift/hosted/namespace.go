package hosted

import "strings"

// ControlPlaneNamespace returns the namespace in which HyperShift runs a HostedCluster's control plane.
// The rule is not reversible: several clusters can share one.
func ControlPlaneNamespace(namespace, cluster string) string {
	return namespace + "-" + strings.ReplaceAll(cluster, ".", "-")
}
