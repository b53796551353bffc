package conditions

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// Role classifies condition types. It decides which status is abnormal, and for how long that is harmless.
type Role int

// The roles.
const (
	// ProviderDefined is a type that this package does not know, usually a provider's.
	ProviderDefined Role = iota
	// LifecycleStep is True once one step of a machine or pool is done.
	LifecycleStep
	// ControlPlanePreflight must be True before a control plane adds or removes a member.
	ControlPlanePreflight
	// Summary repeats other conditions of the object.
	Summary
	// MachineSummary repeats conditions of the pool's Machines.
	MachineSummary
	// Validation is abnormal only when a configuration or a controller's action is wrong.
	Validation
	// ClusterValidation is like Validation, but is also abnormal while a new cluster starts.
	ClusterValidation
	// RolloutProgress is abnormal for as long as a rollout, scaling or deletion runs.
	RolloutProgress
	// Setting only reflects configuration, and is never abnormal.
	Setting
)

const performanceProfile = "performance.operator.openshift.io/"

// roleByType covers Cluster API's core and kubeadm APIs in v1beta1 and v1beta2, HyperShift's
// NodePool, and a few types of providers. A test compares it with their source.
var roleByType = indexByType(map[Role][]string{
	LifecycleStep: {
		"BootstrapConfigReady", "BootstrapReady", "DataSecretAvailable", "InfrastructureReady", "NodeHealthy", "NodeReady",
		"HealthCheckSucceeded", "OwnerRemediated", "ExternallyRemediated", "RemediationAllowed", "MachinesCreated",
		"DrainingSucceeded", "VolumeDetachSucceeded", "PreDrainDeleteHookSucceeded", "PreTerminateDeleteHookSucceeded",
		"NodeKubeadmLabelsAndTaintsSet", "RemoteConnectionProbe", "ReachedIgnitionEndpoint", "ReplicasReady",
		"ControlPlaneInitialized", "ControlPlaneReady", "ControlPlaneAvailable", "ScaleSetDesiredReplicas",
	},
	ControlPlanePreflight: {
		"EtcdClusterHealthy", "EtcdClusterHealthyCondition", "EtcdMemberHealthy", "EtcdPodHealthy", "AgentHealthy",
		"ControlPlaneComponentsHealthy", "APIServerPodHealthy", "ControllerManagerPodHealthy", "SchedulerPodHealthy",
	},
	Summary:        {"Ready", "Available", "Initialized", "MachineSetReady", "WorkersAvailable"},
	MachineSummary: {"MachinesReady", "AllMachinesReady", "AllNodesHealthy", "ControlPlaneMachinesReady", "WorkerMachinesReady"},
	Validation: {
		"CertificatesAvailable", "ExternalRemediationTemplateAvailable", "ExternalRemediationRequestAvailable",
		"TopologyReconciled", "VariablesReady", "VariablesReconciled",
		"UpdateManagementEnabled", "ValidReleaseImage", "ValidArchPlatform", "ValidMachineConfig", "ValidMachineTemplate",
		"ValidPlatformImage", "ValidPlatformConfig", "ValidTuningConfig", "ClusterNetworkCIDRConflict", "AWSResourceTagConflict",
	},
	ClusterValidation: {
		"ValidGeneratedPayload", "SupportedVersionSkew", "IgnitionEndpointAvailable", "AWSSecurityGroupAvailable",
		performanceProfile + "Degraded",
	},
	RolloutProgress: {
		"Updating", "Deleting", "RollingOut", "ScalingUp", "ScalingDown", "Remediating",
		"UpdatingVersion", "UpdatingConfig", "UpdatingPlatformMachineTemplate", performanceProfile + "Progressing",
		"ScaleSetModelUpdated", "UpToDate", "MachinesUpToDate", "MachinesSpecUpToDate", "Resized", "ControlPlaneMachinesUpToDate", "WorkerMachinesUpToDate",
	},
	Setting: {
		"Paused", "ReconciliationActive", "AutoscalingEnabled", "AutorepairEnabled", "ConfigUpdatePending",
		"KubeVirtNodesLiveMigratable", "RefVersionsUpToDate", performanceProfile + "Upgradeable", performanceProfile + "Available",
	},
})

func indexByType(roles map[Role][]string) map[string]Role {
	out := map[string]Role{}
	for role, names := range roles {
		for _, name := range names {
			out[name] = role
		}
	}
	return out
}

// By the API conventions, the last word of a type says which status is the good one.
var (
	activitySuffixes = []string{
		"Creating", "Updating", "Upgrading", "Deleting", "Provisioning", "Progressing", "Reconciling", "Remediating", "Scaling",
		"ScalingUp", "ScalingDown", "RollingOut", "Pending", "InProgress", "Terminating", "Migrating", "Rebooting", "Paused",
		"UpdatingVersion", "UpdatingConfig", "UpdatingPlatformMachineTemplate",
	}
	faultSuffixes = []string{
		"Degraded", "Failed", "Failing", "Failure", "Error", "Stalled", "Conflict", "Pressure", "Unavailable", "Unhealthy",
		"Exceeded", "Problem", "Deadlock",
	}
	// finiteWorkSuffixes name activities that end. Others, such as Progressing, can stay True on an idle object.
	finiteWorkSuffixes = []string{"Creating", "Updating", "Upgrading"}
	readinessSuffixes  = []string{"Ready", "Healthy", "Available", "Running", "Provisioned"}
)

func (c Condition) typeEndsIn(words []string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return strings.HasSuffix(c.Type, word) })
}

// Role returns the role of the condition's type. A few reasons change it.
func (c Condition) Role() Role {
	role, listed := roleByType[c.Type]
	switch {
	case role == Setting && c.Reason == "ValidationFailed":
		return Validation // the setting was rejected
	case !listed && provider.IsHarmlessCondition(c.Type, c.Reason):
		return Setting
	}
	return role
}

// TracksRolloutOrScaling reports whether the type is abnormal only while a rollout, scaling or a provider's update runs.
func TracksRolloutOrScaling(c Condition) bool {
	if c.Role() == ProviderDefined {
		return c.typeEndsIn(finiteWorkSuffixes) && !c.IsRefusedActivity() || c.ApplyState() != provider.NoApplyLeft
	}
	return c.Role() == RolloutProgress
}

// IsRefusedActivity reports whether a provider says that an activity, such as an upgrade, could not start.
func (c Condition) IsRefusedActivity() bool {
	saysWhyNot := c.False() && c.Message != ""
	return saysWhyNot && provider.IsRefusableActivity(c.Type)
}

// IsActivityType reports whether the type names an ongoing activity, such as Updating or Progressing.
func IsActivityType(c Condition) bool {
	if c.Role() == RolloutProgress || c.ApplyState() == provider.ApplyRunning {
		return true
	}
	return c.typeEndsIn(activitySuffixes) && !c.IsRefusedActivity()
}

// IsReadinessType reports whether the type ends in Ready, Healthy or a similar word, and so should be True.
func IsReadinessType(c Condition) bool { return c.typeEndsIn(readinessSuffixes) }

// IsAbnormal reports whether a condition differs from that of a healthy, idle object. The type decides which
// status that is: Ready is abnormal unless it is True, ScalingUp and DiskPressure when they are True, and
// a setting such as Paused never.
func IsAbnormal(c Condition) bool {
	role := c.Role()
	switch {
	case c.Type == "", role == Setting, c.isArchWarningOnly():
		return false
	case c.IsRefusedActivity():
		return true
	case c.typeEndsIn(activitySuffixes), c.typeEndsIn(faultSuffixes):
		return c.True()
	case role == RolloutProgress: // named after its goal, like UpToDate
		return c.False()
	case role == Validation, role == ClusterValidation:
		// HyperShift passes on the reason of its ignition server without a status.
		onlyReason := c.Status == "" && !HasGenericReason(c)
		return c.False() || onlyReason
	case role == ProviderDefined && c.Reason == "AsExpected": // OpenShift's reason for the good status
		return false
	}
	return !c.True()
}

// failureReasons are those with which Cluster API and HyperShift report that an action failed.
var failureReasons = []string{
	"InternalError", "DrainingFailed", "DataSecretGenerationFailed", "CertificatesGenerationFailed", "CertificatesCorrupted",
	"BootstrapTemplateCloningFailed", "InfrastructureTemplateCloningFailed", "MachineCreationFailed", "MachineGenerationFailed",
	"InPlaceUpdateFailed", "InplaceUpgradeFailed", "InvalidConfig",
}

// IsFailure reports whether an abnormal condition means a failure rather than a wait.
func IsFailure(c Condition) bool {
	if !IsAbnormal(c) || provider.IsRoutineError(c.Type) {
		return false
	}
	if c.Severity() == "Error" || c.typeEndsIn(faultSuffixes) {
		return true
	}

	// A NodePool's summary drops the severity, and keeps only the providers' reasons.
	if c.Type == "AllMachinesReady" && NamesInstanceFailure(c) {
		return true
	}
	return slices.Contains(failureReasons, c.Reason)
}

// genericReasons only say that something is missing. Cluster API and HyperShift use them when the
// provider gives no reason.
var genericReasons = []string{
	"", "AsExpected", "NotReady", "NotAvailable", "NotHealthy", "NotInitialized", "NotFound", "ReadyUnknown", "HealthUnknown",
	"NoReasonReported", "NotYetReported", "InspectionFailed", "ScalingUp", "ScalingDown", "RollingUpdateInProgress", "Deleting",
	"WaitingForInfrastructure", "WaitingForDataSecret", "WaitingForNodeRef", "WaitingForAvailableMachines", "WaitingForMachineSet",
	"WaitingForControlPlane", "WaitingForControlPlaneProviderInitialized", "WaitingForKubeadmInit", "WaitingForReplicasReady",
	"NodeProvisioning", "NodeDoesNotExist", "NodeNotHealthy", "NodeNotReady", "NodeConditionsFailed",
}

// HasGenericReason reports whether the reason says only that something is missing.
func HasGenericReason(c Condition) bool { return slices.Contains(genericReasons, c.Reason) }
