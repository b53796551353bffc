package conditions

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// StopsPass lists the conditions of a NodePool whose False ends the operator's reconcile, in
// the order in which it evaluates them.
var StopsPass = []string{
	"UpdateManagementEnabled", "ValidReleaseImage", "IgnitionEndpointAvailable", "ValidArchPlatform",
	"ValidMachineConfig", "ValidPlatformImage", "ValidTuningConfig", "AWSSecurityGroupAvailable", "ValidMachineTemplate",
}

// EveryPass lists the conditions that the operator writes for a NodePool of any platform, in that order.
var EveryPass = []string{
	"UpdateManagementEnabled", "ValidReleaseImage", "ValidMachineConfig", "UpdatingConfig", "UpdatingVersion",
	"ValidGeneratedPayload", "ReachedIgnitionEndpoint", "AllMachinesReady", "AllNodesHealthy", "UpdatingPlatformMachineTemplate",
}

// Final reports whether the operator never writes a NodePool's condition again, so that its
// generation falls behind. Nodes that are updated in place do not return to the ignition server.
func Final(c Condition, pool *model.Object) bool {
	reached := c.Type == "ReachedIgnitionEndpoint" && c.True()
	return reached && poolspec.OwnStrategy(pool).InPlace()
}

// EndsPass reports whether the operator's reconcile of a NodePool stops at a condition.
func (c Condition) EndsPass() bool { return slices.Contains(StopsPass, c.Type) && c.Open() }

// archOnlyNoted is true where the operator finds no entry for the platform and architecture, and
// goes on. It stops, with the same reason, only if the release lacks the architecture.
func (c Condition) archOnlyNoted() bool {
	if c.Type != "ValidArchPlatform" {
		return false
	}
	return strings.HasPrefix(c.Message, "CPU arch ") && strings.Contains(c.Message, " is not supported for platform: ")
}

// AwaitsHostedCluster reports whether a NodePool waits for something that a new cluster provides late.
func (c Condition) AwaitsHostedCluster() bool {
	lacksCoreConfigs := c.Type == "ValidMachineConfig" && strings.Contains(c.Message, " core ignition configs, found ")
	return c.Role() == ClusterValidity || lacksCoreConfigs
}

// NamesMachines reports whether a NodePool's summary is about machines, and not about having none.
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

// notForMachines begin the types of a HostedCluster that fail because nodes are missing, or
// that no machine depends on.
var notForMachines = []string{
	"ClusterVersion", "DataPlane", "ControlPlaneConnection", "ClusterSize", "CloudResourcesDestroyed", "HostedClusterDestroyed",
	"HostedClusterRestored", "ValidIDPConfiguration", "ValidKubeVirtInfraNetworkMTU", "AutoNode", "EtcdBackup", "EtcdRecovery",
}

// HostedComponents are the Deployments of a hosted control plane that new nodes need.
var HostedComponents = []string{"capi-provider", "cluster-api", "ignition-server", "machine-approver", "cloud-controller-manager", "kube-apiserver"}

// OfHostedCluster picks the failures that can keep machines from joining, the earliest step first.
func OfHostedCluster(all List) List {
	var failures List
	for _, c := range all {
		if c.affectsMachines() {
			failures = append(failures, c)
		}
	}

	slices.SortStableFunc(failures, func(a, b Condition) int { return a.placeInHostedCluster() - b.placeInHostedCluster() })
	return failures
}

func (c Condition) affectsMachines() bool {
	// The operator leaves conditions Unknown that do not apply.
	if !c.Open() || c.Status == "Unknown" {
		return false
	}

	irrelevant := slices.ContainsFunc(notForMachines, func(prefix string) bool { return strings.HasPrefix(c.Type, prefix) })
	if irrelevant || c.Activity() {
		return false
	}
	return c.Type != "Degraded" || c.namesHostedComponent()
}

// placeInHostedCluster puts unlisted types after the known steps, and the summary last.
func (c Condition) placeInHostedCluster() int {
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

// HasReadyNodes looks for any sign of a ready node of a NodePool. The counts are those of its workload, or nil.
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
