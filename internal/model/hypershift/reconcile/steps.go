// Package reconcile models the order in which HyperShift's operator works on a NodePool, and where it
// stops. The operator validates, may pause, and only then writes Secrets and the MachineDeployment. Its
// secret janitor is a separate controller, which repeats only the steps that lead to the payload's
// hash.
//
// It follows hypershift-operator/controllers/nodepool at v0.1.89.
package reconcile

import "strings"

// Step is a part of a reconcile. Its methods report what happens if every reconcile stops at that step.
type Step int

// The steps, in the operator's order.
const (
	// None means that the reconcile does not stop early.
	None Step = iota
	// Management validates spec.management.
	Management
	// Release reads the pull secret, and looks up and validates the release.
	Release
	// Ignition waits for the ignition endpoint and its certificate.
	Ignition
	// Architecture compares spec.arch with the release of the HostedCluster.
	Architecture
	// Proxy generates the nodes' proxy for the API server.
	Proxy
	// Config validates the OS stream, and decodes spec.config.
	Config
	// TrustBundle reads the additional trust bundle. After it, the hashes are known.
	TrustBundle
	// Platform validates spec.platform, and finds the boot image.
	Platform
	// Tuning hands the KubeletConfig and spec.tuningConfig to the Node Tuning Operator.
	Tuning
	// Pause obeys spec.pausedUntil. After it, the Secrets are written.
	Pause
	// Workload writes the machine template, and the MachineDeployment or MachineSet.
	Workload
)

func (s Step) stopsAfter(step Step) bool { return s == None || s > step }

// ReportsUpdates reports whether UpdatingConfig, UpdatingVersion and the conditions
// about the payload are still written.
func (s Step) ReportsUpdates() bool { return s.stopsAfter(TrustBundle) }

// WritesSecrets reports whether new Secrets are still created, and those of a finished rollout retired.
func (s Step) WritesSecrets() bool { return s.stopsAfter(Pause) }

// StopsJanitor reports whether the secret janitor fails too, and so deletes no old Secrets.
func (s Step) StopsJanitor() bool {
	switch s {
	case Release, Ignition, Proxy, Config, TrustBundle:
		return true
	default:
		return false
	}
}

// Silent reports whether the step can fail without a condition that says so.
func (s Step) Silent() bool {
	switch s {
	case Proxy, TrustBundle, Workload:
		return true
	default:
		return false
	}
}

// First returns the earlier of two steps, ignoring None.
func First(a, b Step) Step {
	if a == None || b == None {
		return max(a, b)
	}
	return min(a, b)
}

var conditionSteps = map[string]Step{
	"UpdateManagementEnabled":   Management,
	"ValidReleaseImage":         Release,
	"IgnitionEndpointAvailable": Ignition,
	"ValidArchPlatform":         Architecture,
	"ValidMachineConfig":        Config,
	"ValidPlatformImage":        Platform,
	"ValidTuningConfig":         Tuning,
	"AWSSecurityGroupAvailable": Workload,
	"ValidMachineTemplate":      Workload,
}

// StepOf is the step that has set a condition to False.
func StepOf(conditionType, message string) Step {
	step := conditionSteps[conditionType]

	// Two steps write ValidMachineConfig, with the same reason.
	if step == Config && strings.HasPrefix(message, "failed to validate mirrored configs") {
		return Tuning
	}
	return step
}
