package crd

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The API server calls Cluster API's mutating webhooks before it validates an object against its CRD. So a
// manifest may break the schema in a field that a webhook repairs. TestAdmissionSweep in test/apiserver
// compares this file with the running webhooks.

// webhookDefaults is what the mutating webhook of a kind does to the fields that the CRD restricts.
type webhookDefaults struct {
	// filled fields may be absent or empty.
	filled []string
	// overwritten fields may have any value.
	overwritten []string
}

// mutatingWebhooks has the paths of both API versions, by kind.
var mutatingWebhooks = map[string]webhookDefaults{
	"Cluster": {},
	"KubeadmControlPlane": {
		filled:      []string{"spec.rollout", "spec.rollout.strategy", "spec.rollout.strategy.rollingUpdate"},
		overwritten: []string{"spec.rollout.strategy.type", "spec.rolloutStrategy.type"},
	},
	"Machine": {filled: []string{"spec.deletion"}},
	"MachineDeployment": {filled: []string{
		"spec.selector", "spec.template.metadata", "spec.strategy.type",
		"spec.rollout", "spec.rollout.strategy", "spec.rollout.strategy.type", "spec.rollout.strategy.rollingUpdate",
	}},
	"MachineHealthCheck": {filled: []string{"spec.checks"}},
	"MachinePool":        {filled: []string{"spec.template.spec.deletion"}},
	"MachineSet":         {filled: []string{"spec.selector", "spec.template.metadata"}},
}

// HasMutatingWebhook reports whether Cluster API sets defaults in the objects of a kind.
func HasMutatingWebhook(gk model.GroupKind) bool {
	_, found := mutatingWebhooks[gk.Kind]
	return found && strings.HasSuffix(gk.Group, wellknown.ClusterAPIGroup)
}

// mayBeRepairedByWebhook reports whether a mutating webhook can make the field valid. old is nil for a creation.
func (s *Schema) mayBeRepairedByWebhook(o, old *model.Object, path string) bool {
	return isDefaultedByWebhook(o, path) || s.isEncodedByWebhook(o, old) && (isRepairedByEncoding(o, path) || isInReplacedMapping(o, path))
}

// webhookEncoding says when the mutating webhooks of a release encode an object from its Go type.
type webhookEncoding int

const (
	encodingOfAnyRelease webhookEncoding = iota // the built-in table, which stands for all releases
	encodesIfDefaulted                          // since v1.11: only if the webhook sets a default
	encodesAlways                               // up to v1.10: every creation and update, also of kubeadm's templates
)

func (s *Schema) isEncodedByWebhook(o, old *model.Object) bool {
	if s.encoding == encodesAlways {
		return HasMutatingWebhook(o.GroupKind()) || strings.HasPrefix(o.Kind, "Kubeadm")
	}
	// A stored object has its defaults already, so the webhook does not encode an update.
	return old == nil && HasMutatingWebhook(o.GroupKind()) && (s.encoding == encodingOfAnyRelease || !isDefaultedControlPlane(o))
}

// encodingOf tells Cluster API v1.10 and earlier from later releases by the API versions of a CRD.
func encodingOf(crd *model.Object) webhookEncoding {
	names := lists.Map(crd.Find("spec", "versions").Items(), func(v model.Value) string { return v.Find("name").Text() })
	if slices.Contains(names, "v1alpha4") && !slices.Contains(names, "v1beta2") {
		return encodesAlways
	}
	return encodesIfDefaulted
}

// isDefaultedControlPlane reports whether o is a KubeadmControlPlane of v1beta1 in which the webhook has no default
// left to set. The CRD fills in an absent rolloutStrategy.
func isDefaultedControlPlane(o *model.Object) bool {
	if o.Kind != "KubeadmControlPlane" || o.Version() != "v1beta1" {
		return false
	}
	spec := o.Find("spec")
	strategy := spec.Find("rolloutStrategy")
	hasStrategy := !strategy.Exists() || strategy.Find("type").Text() == "RollingUpdate" && strategy.Find("rollingUpdate", "maxSurge").Exists()
	return hasStrategy && spec.Find("replicas").Exists() && strings.HasPrefix(spec.Find("version").Text(), "v")
}

// isDefaultedByWebhook reports whether a mutating webhook sets the field.
func isDefaultedByWebhook(o *model.Object, path string) bool {
	if !HasMutatingWebhook(o.GroupKind()) {
		return false
	}
	hook := mutatingWebhooks[o.Kind]
	return slices.Contains(hook.overwritten, path) || slices.Contains(hook.filled, path) && IsEmpty(o.Follow(path))
}

// isInReplacedMapping reports whether a field lies in a mapping that the webhook replaces by its defaults, because
// the mapping has only zero values. An example is rollout: {before: {certificatesExpiryDays: 0}}.
func isInReplacedMapping(o *model.Object, path string) bool {
	return slices.ContainsFunc(mutatingWebhooks[o.Kind].filled, func(parent string) bool {
		return model.IsAtOrBelow(path, parent) && hasOnlyZeros(o.Follow(parent))
	})
}

func hasOnlyZeros(v model.Value) bool {
	for _, field := range v.Fields() {
		if !hasOnlyZeros(field) {
			return false
		}
	}
	// An empty list is decoded to an empty slice, which is not Go's zero value.
	return v.IsMap() || !hasValue(v) || typeOf(v) == "integer" && v.Text() == "0"
}

// isRepairedByEncoding reports whether a field becomes valid when a webhook encodes the object from its Go type,
// as it does once it has set any default. That adds the zero value of a missing field without omitempty. For
// v1beta1, the conversion to v1beta2 and back also drops optional fields that are empty.
func isRepairedByEncoding(o *model.Object, path string) bool {
	parentPath, name, hasParent := strings.CutLast(path, ".")
	if !hasParent || strings.HasSuffix(path, "]") {
		return false
	}
	parent := sharedTable(o.APIVersion, o.Kind).find(parentPath)
	if !o.Follow(path).Exists() {
		return slices.Contains(parent.ZeroFilled, name)
	}
	return o.Version() == "v1beta1" && IsEmpty(o.Follow(path)) && !slices.Contains(parent.Required, name)
}
