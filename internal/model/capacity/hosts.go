package capacity

import (
	"slices"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Host is an object of one of the HostKinds that runs a machine, or can be chosen for one.
type Host struct {
	Labels labels.Set
	// InUse is true if the input shows that something has claimed it.
	InUse bool
}

const hardwareOwnerLabel = "v1alpha1.tinkerbell.org/ownerName"

// Annotations and states with which Metal3 does not choose a host. States that end by
// themselves, such as inspecting, are not among them.
var (
	blockingAnnotations = []string{"baremetalhost.metal3.io/paused", "capm3.metal3.io/unhealthy", "capi.metal3.io/unhealthy"}
	blockingStates      = []string{"unmanaged", "provisioning", "provisioned", "externally provisioned", "powering off before delete", "deleting"}
)

// lastingHetznerErrors are the types of error from which a HetznerBareMetalHost does not recover by itself.
var lastingHetznerErrors = []string{"fatal error", "permanent error"}

// ReadHost reads a host as it is once the manifest o is applied. old is the same host before that, or nil.
// usable is false for a host that neither keeps a machine nor would be chosen for one.
//
// A manifest does not show that a host is claimed or broken. Controllers write that into the live object,
// and an apply keeps it. So a live old object is read too.
func ReadHost(o, old *model.Object) (_ Host, usable bool) {
	host := Host{Labels: labels.Set{}, InUse: hasConsumer(o)}
	blocked := isBlocked(o)
	maintenanceMode := o.Find("spec", "maintenanceMode")
	if old != nil && old != o && !old.Rendered() { // The manifest is applied to a live object.
		host.Labels = labelsKeptByApply(old, o)
		host.InUse = host.InUse || hasConsumer(old)
		blocked = blocked || isBlocked(old)
		if !maintenanceMode.Exists() && !ownership.Removes(old, o, "spec", "maintenanceMode") {
			maintenanceMode = old.Find("spec", "maintenanceMode")
		}
	}
	for key, value := range o.Find("metadata", "labels").Fields() {
		host.Labels[key] = value.Text()
	}

	if o.GroupKind() == HardwareKind {
		host.InUse = host.Labels.Has(hardwareOwnerLabel)
		return host, true // nothing else keeps Tinkerbell from choosing it
	}
	if o.GroupKind() == HetznerHostKind && poolspec.IsTrue(maintenanceMode) {
		return host, false // The provider also removes the machine that runs on it.
	}
	return host, host.InUse || !blocked
}

func labelsKeptByApply(live, manifest *model.Object) labels.Set {
	kept := labels.Set{}
	for key, value := range live.Find("metadata", "labels").Fields() {
		if !ownership.Removes(live, manifest, "metadata", "labels", key) {
			kept[key] = value.Text()
		}
	}
	return kept
}

func hasConsumer(o *model.Object) bool { return o.Find("spec", "consumerRef").Exists() }

// isBlocked reports whether the provider would pass over a free host.
func isBlocked(o *model.Object) bool {
	if o.GroupKind() == HetznerHostKind {
		return isHetznerHostBlocked(o)
	}
	for _, key := range blockingAnnotations {
		if o.Find("metadata", "annotations", key).Present() {
			return true
		}
	}
	if poolspec.IsTrue(o.Find("spec", "externallyProvisioned")) {
		return true
	}
	if conditions.IsDeleting(o) || o.Find("status", "errorMessage").Text() != "" {
		return true
	}
	return slices.Contains(blockingStates, o.Find("status", "provisioning", "state").Text())
}

// isHetznerHostBlocked reads both API versions. v1beta1 keeps the status in the spec, and v1beta2 has no message.
func isHetznerHostBlocked(o *model.Object) bool {
	hasError := o.Find("spec", "status", "errorMessage").Text() != "" || slices.Contains(lastingHetznerErrors, o.Find("status", "errorType").Text())
	return hasError || conditions.IsDeleting(o)
}
