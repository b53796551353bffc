package conditions

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ReconcileStoppingTypes lists the NodePool conditions at which HyperShift's operator ends its
// reconcile if they are False, in the order of evaluation.
var ReconcileStoppingTypes = []string{
	"UpdateManagementEnabled", "ValidReleaseImage", "IgnitionEndpointAvailable", "ValidArchPlatform",
	"ValidMachineConfig", "ValidPlatformImage", "ValidTuningConfig", "AWSSecurityGroupAvailable", "ValidMachineTemplate",
}

// AlwaysWrittenTypes lists, in order, the conditions that each complete reconcile of a NodePool writes.
var AlwaysWrittenTypes = []string{
	"UpdateManagementEnabled", "ValidReleaseImage", "ValidMachineConfig", "UpdatingConfig", "UpdatingVersion",
	"ValidGeneratedPayload", "ReachedIgnitionEndpoint", "AllMachinesReady", "AllNodesHealthy", "UpdatingPlatformMachineTemplate",
}

// IsNeverRewritten reports whether the operator never updates a NodePool's condition again, so that its
// generation falls behind. Nodes that are updated in place do not return to the ignition server.
func IsNeverRewritten(c Condition, pool *model.Object) bool {
	reached := c.Type == "ReachedIgnitionEndpoint" && c.True()
	return reached && poolspec.OwnStrategy(pool).InPlace()
}

// StopsNodePoolReconcile reports whether this condition ends the operator's reconcile of a NodePool early.
func StopsNodePoolReconcile(c Condition) bool {
	return slices.Contains(ReconcileStoppingTypes, c.Type) && IsAbnormal(c)
}

// isArchWarningOnly reports whether the operator does not know the architecture for the platform, but
// continues. It stops, with the same reason, only if the release lacks the architecture.
func (c Condition) isArchWarningOnly() bool {
	if c.Type != "ValidArchPlatform" {
		return false
	}
	return strings.HasPrefix(c.Message, "CPU arch ") && strings.Contains(c.Message, " is not supported for platform: ")
}

// AwaitsHostedCluster reports whether a NodePool waits for something that a new cluster provides late.
func (c Condition) AwaitsHostedCluster() bool {
	lacksCoreConfigs := c.Type == "ValidMachineConfig" && strings.Contains(c.Message, " core ignition configs, found ")
	return c.Role() == ClusterValidation || lacksCoreConfigs
}

// NamesMachines reports whether a NodePool's summary condition describes existing machines.
func (c Condition) NamesMachines() bool {
	if c.Type != "AllMachinesReady" && c.Type != "AllNodesHealthy" {
		return false
	}
	return c.Reason != "NotFound" && c.Reason != "AsExpected"
}

// hostedClusterSteps are conditions of a HostedCluster that new machines need, the earliest first.
var hostedClusterSteps = []string{
	"SupportedHostedCluster", "ValidConfiguration", "ValidReleaseImage", "ValidReleaseInfo", "PlatformCredentialsFound",
	"ValidOIDCConfiguration", "ValidAWSIdentityProvider", "ValidAWSKMSConfig", "ValidAzureKMSConfig", "ValidProxyConfiguration",
	"ValidHostedControlPlaneConfiguration", "ReconciliationSucceeded", "InfrastructureReady",
	"AWSDefaultSecurityGroupCreated", "AWSEndpointServiceAvailable", "AWSEndpointAvailable",
	"EtcdAvailable", "KubeAPIServerAvailable", "ExternalDNSReachable", "IgnitionEndpointAvailable",
}

// irrelevantTypePrefixes match HostedCluster conditions that no machine depends on, or that fail
// because nodes are missing.
var irrelevantTypePrefixes = []string{
	"ClusterVersion", "DataPlane", "ControlPlaneConnection", "ClusterSize", "CloudResourcesDestroyed", "HostedClusterDestroyed",
	"HostedClusterRestored", "ValidIDPConfiguration", "ValidKubeVirtInfraNetworkMTU", "AutoNode", "EtcdBackup", "EtcdRecovery",
}

// HostedComponents are the Deployments of a hosted control plane that new nodes need.
var HostedComponents = []string{"capi-provider", "cluster-api", "ignition-server", "machine-approver", "cloud-controller-manager", "kube-apiserver"}

// HostedClusterFailures returns the conditions of a HostedCluster that can keep machines from joining,
// the earliest prerequisite first.
func HostedClusterFailures(all List) List {
	failures := lists.Filter(all, Condition.affectsMachines)

	slices.SortStableFunc(failures, func(a, b Condition) int { return a.hostedClusterRank() - b.hostedClusterRank() })
	return failures
}

func (c Condition) affectsMachines() bool {
	// The operator leaves conditions Unknown that do not apply.
	if !IsAbnormal(c) || c.Status == "Unknown" {
		return false
	}

	irrelevant := slices.ContainsFunc(irrelevantTypePrefixes, func(prefix string) bool { return strings.HasPrefix(c.Type, prefix) })
	if irrelevant || IsActivityType(c) {
		return false
	}
	return c.Type != "Degraded" || c.namesHostedComponent()
}

// hostedClusterRank sorts unlisted types after the known ones, and Available last.
func (c Condition) hostedClusterRank() int {
	if i := slices.Index(hostedClusterSteps, c.Type); i >= 0 {
		return i
	}
	if c.Type == "Available" {
		return len(hostedClusterSteps) + 1
	}
	return len(hostedClusterSteps)
}

func (c Condition) namesHostedComponent() bool {
	return slices.ContainsFunc(HostedComponents, func(name string) bool { return strings.Contains(c.Message, name+" deployment has ") })
}

// HasReadyNodes looks for any sign of a ready node of a NodePool. The counts are those of its
// MachineDeployment or MachineSet, or nil if unknown.
func HasReadyNodes(pool *model.Object, desired, available *int) bool {
	scaledToZero := desired != nil && *desired == 0
	if scaledToZero || poolspec.SizeOf(pool).ScaledToZero() {
		return false // a pool without machines is Ready too
	}

	list := Read(pool.Find("status", "conditions"))
	if list.Get("AllNodesHealthy").True() || list.Get("Ready").True() {
		return true
	}
	for _, version := range pool.Find("status", "nodesInfo", "nodeVersions").Items() {
		if n, _ := version.Find("readyNodeCount").Int(); n > 0 {
			return true
		}
	}
	return available != nil && *available > 0
}
