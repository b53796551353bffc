package health

import (
	"regexp"
	"time"
)

// How long things may take before they count as stuck.
const (
	// grace is for a wait that is part of every rollout, such as an eviction or a hook.
	grace = 2 * time.Minute
	// Startup is for one step, such as a boot or a drain. It is the default node startup
	// timeout of MachineHealthChecks.
	Startup = 10 * time.Minute
	// recovery is for several steps in a row, such as the repair of a machine.
	recovery = 30 * time.Minute
	// slowMachine is for the slowest machines: bare metal can take most of an hour.
	slowMachine = time.Hour
	// idle is how long a pool may show no progress while nothing fails.
	idle = 2 * time.Hour
	// longRollout is for a whole rollout whose machines are not in the input.
	longRollout = 24 * time.Hour
)

// role is what a condition type reports.
type role int

const (
	// readiness differs while a machine comes or goes, and when something is broken.
	readiness role = iota + 1
	// validity differs only when a configuration or a controller's action is wrong.
	validity
	// progress differs for as long as a rollout, scaling or deletion runs.
	progress
	// setting has no unhealthy value.
	setting
)

// class says how to judge a condition type.
type class struct {
	role role
	// healthy is the status of an object that is in order and at rest.
	healthy string
	// limit is how long the status may differ.
	limit time.Duration
}

// classes covers every condition type of Cluster API's core, kubeadm and HyperShift NodePool
// APIs, in v1beta1 and v1beta2, and a few of providers. A test compares it with their source.
var classes = byType(map[class][]string{
	{readiness, "True", Startup}: {
		"BootstrapConfigReady", "BootstrapReady", "DataSecretAvailable", "InfrastructureReady", "NodeHealthy", "NodeReady",
		"HealthCheckSucceeded", "OwnerRemediated", "RemediationAllowed", "MachinesCreated",
		"DrainingSucceeded", "VolumeDetachSucceeded", "PreDrainDeleteHookSucceeded", "PreTerminateDeleteHookSucceeded",
		"EtcdClusterHealthy", "EtcdMemberHealthy", "EtcdPodHealthy", "ControlPlaneComponentsHealthy", "NodeKubeadmLabelsAndTaintsSet",
		"APIServerPodHealthy", "ControllerManagerPodHealthy", "SchedulerPodHealthy", "AgentHealthy", "RemoteConnectionProbe",
		talosEtcdHealthy,
	},
	{readiness, "True", recovery}: {
		"Ready", "Available", "MachinesReady", "MachineSetReady", "ReplicasReady", "Initialized", "ExternallyRemediated",
		"AllMachinesReady", "AllNodesHealthy", "ReachedIgnitionEndpoint",
		"ControlPlaneInitialized", "ControlPlaneReady", "ControlPlaneAvailable", "ControlPlaneMachinesReady",
		"WorkersAvailable", "WorkerMachinesReady", "ScaleSetDesiredReplicas",
	},
	{validity, "True", Startup}: {
		"CertificatesAvailable", "ExternalRemediationTemplateAvailable", "ExternalRemediationRequestAvailable",
		"TopologyReconciled", "VariablesReady", "VariablesReconciled",
		"UpdateManagementEnabled", "ValidReleaseImage", "ValidArchPlatform", "ValidMachineConfig", "ValidMachineTemplate",
		"ValidPlatformImage", "ValidPlatformConfig", "ValidTuningConfig",
	},
	// These also fail while a new hosted cluster starts.
	{validity, "True", recovery}: {
		"ValidGeneratedPayload", "SupportedVersionSkew", "IgnitionEndpointAvailable", "AWSSecurityGroupAvailable",
	},
	{validity, "False", Startup}:  {"ClusterNetworkCIDRConflict", "AWSResourceTagConflict"},
	{validity, "False", recovery}: {performanceProfile + "Degraded"},
	{progress, "False", idle}:     {"Updating", "Deleting"},
	{progress, "False", longRollout}: {
		"RollingOut", "ScalingUp", "ScalingDown", "Remediating",
		"UpdatingVersion", "UpdatingConfig", "UpdatingPlatformMachineTemplate", performanceProfile + "Progressing",
		"EKSControlPlaneCreating", "EKSControlPlaneUpdating",
	},
	{progress, "True", longRollout}: {
		"UpToDate", "MachinesUpToDate", "MachinesSpecUpToDate", "Resized", "ControlPlaneMachinesUpToDate", "WorkerMachinesUpToDate",
		performanceProfile + "Available",
	},
	{role: setting}: {
		"Paused", "ReconciliationActive", "AutoscalingEnabled", "AutorepairEnabled", "ConfigUpdatePending",
		"KubeVirtNodesLiveMigratable", "RefVersionsUpToDate", performanceProfile + "Upgradeable",
	},
})

const (
	performanceProfile = "performance.operator.openshift.io/"
	talosEtcdHealthy   = "EtcdClusterHealthyCondition"
)

func byType(types map[class][]string) map[string]class {
	out := map[string]class{}
	for c, names := range types {
		for _, name := range names {
			out[name] = c
		}
	}
	return out
}

// failedReason matches the reasons and types with which providers report a failure.
var failedReason = regexp.MustCompile(`(Failed|Failure|Error|Degraded)$`)

// positiveType matches the types that by convention are True when all is well.
var positiveType = regexp.MustCompile(`(Ready|Healthy|Available|Running|Provisioned)$`)

// classify judges a condition. A provider's own type has a class only if its name, reason
// or severity shows which value is healthy.
func classify(c Condition) (class, bool) {
	known, ok := classes[c.Type]
	if known.role == setting && c.Reason == "ValidationFailed" {
		return class{validity, "True", Startup}, true
	}
	if ok {
		return known, true
	}
	switch severity := c.Value.Find("severity").Text(); {
	case failedReason.MatchString(c.Type):
		return class{readiness, "False", recovery}, true
	case !c.False(), severity == "Info":
	case severity == "Error", failedReason.MatchString(c.Reason):
		return class{readiness, "True", recovery}, true
	case severity == "Warning", positiveType.MatchString(c.Type):
		return class{readiness, "True", slowMachine}, true
	}
	return class{}, false
}

// differs reports whether a condition is not as on a healthy object at rest. Unknown is a
// problem only where True is expected, and says nothing about progress.
func (k class) differs(c Condition) bool {
	switch {
	case k.role == setting:
		return false
	case k.healthy == "False":
		return c.True()
	case k.role == progress:
		return c.False()
	}
	return !c.True()
}
