package capacity

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Host is a BareMetalHost or a Hardware that runs a machine, or can be chosen for one.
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

// ReadHost reads a host as it is after a change. old is the same host before the change, or nil.
func ReadHost(o, old *model.Object) (_ Host, usable bool) {
	// If old is a live object, applying the manifest keeps what controllers and people wrote into it.
	versions := []*model.Object{o}
	if old != nil && old != o && !old.Rendered() {
		versions = []*model.Object{old, o}
	}

	host := Host{Labels: labels.Set{}}
	blocked := false
	for _, v := range versions {
		for key, value := range v.Find("metadata", "labels").Fields() {
			if v == o || !ownership.Removes(old, o, "metadata", "labels", key) {
				host.Labels[key] = value.Text()
			}
		}
		host.InUse = host.InUse || v.Find("spec", "consumerRef").Exists()
		blocked = blocked || isBlocked(v)
	}
	if o.GroupKind() == HardwareKind {
		host.InUse = host.Labels.Has(hardwareOwnerLabel)
		return host, true // nothing else keeps Tinkerbell from choosing it
	}
	return host, host.InUse || !blocked
}

func isBlocked(o *model.Object) bool {
	for _, key := range blockingAnnotations {
		if o.Find("metadata", "annotations", key).Present() {
			return true
		}
	}
	if poolspec.IsTrue(o.Find("spec", "externallyProvisioned")) {
		return true
	}
	if o.Find("metadata", "deletionTimestamp").Exists() || o.Find("status", "errorMessage").Text() != "" {
		return true
	}
	return slices.Contains(blockingStates, o.Find("status", "provisioning", "state").Text())
}

// labelSelector parses Metal3's hostSelector or a LabelSelector, whose operators are spelled differently.
func labelSelector(data any) (_ labels.Selector, valid bool) {
	fields, _ := data.(map[string]any)
	var requirements []labels.Requirement

	matchLabels, _ := fields["matchLabels"].(map[string]any)
	for key, value := range matchLabels {
		r, ok := requirement(key, string(selection.Equals), []any{value})
		if !ok {
			return nil, false
		}
		requirements = append(requirements, r)
	}

	expressions, _ := fields["matchExpressions"].([]any)
	for _, item := range expressions {
		expression, _ := item.(map[string]any)
		key, _ := expression["key"].(string)
		operator, _ := expression["operator"].(string)
		values, _ := expression["values"].([]any)
		r, ok := requirement(key, operator, values)
		if !ok {
			return nil, false
		}
		requirements = append(requirements, r)
	}
	return labels.NewSelector().Add(requirements...), true
}

func requirement(key, operator string, values []any) (_ labels.Requirement, valid bool) {
	var texts []string
	for _, value := range values {
		text, ok := value.(string)
		if !ok {
			return labels.Requirement{}, false
		}
		texts = append(texts, text)
	}

	op := selection.Operator(strings.ToLower(operator))
	if operator == "DoesNotExist" {
		op = selection.DoesNotExist
	}

	r, err := labels.NewRequirement(key, op, texts)
	if err != nil {
		return labels.Requirement{}, false
	}
	return *r, true
}
