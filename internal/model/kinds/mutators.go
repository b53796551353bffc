package kinds

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// The API groups of the policies with which Kyverno, Gatekeeper and Kubernetes edit objects on admission.
const (
	kyvernoGroup    = "kyverno.io"
	kyvernoCELGroup = "policies.kyverno.io"
	gatekeeperGroup = "mutations.gatekeeper.sh"
	admissionGroup  = "admissionregistration.k8s.io"
)

// MayMutate is a quick test of a kind: if it returns false, so does MutatesMachines.
func MayMutate(gk model.GroupKind) bool {
	switch gk.Group {
	case kyvernoGroup:
		return gk.Kind == "ClusterPolicy" || gk.Kind == "Policy"
	case kyvernoCELGroup:
		return strings.HasSuffix(gk.Kind, "MutatingPolicy")
	case admissionGroup:
		return gk.Kind == "MutatingAdmissionPolicy"
	}
	return gk.Group == gatekeeperGroup
}

// MutatesMachines reports whether an object is an admission policy that edits pools, clusters or their templates.
// A policy for every kind does not count, since it usually only adds a label.
func MutatesMachines(o *model.Object) bool {
	if !MayMutate(o.GroupKind()) {
		return false
	}
	spec := o.Find("spec")
	selectors := slices.Concat(
		spec.Find("applyTo").Items(), spec.Find("match", "kinds").Items(), // Gatekeeper
		spec.Find("matchConstraints", "resourceRules").Items(), spec.Find("targetMatchConstraints", "resourceRules").Items(),
	)
	for _, rule := range spec.Find("rules").Items() { // Kyverno
		if targets := rule.Find("mutate", "targets").Items(); len(targets) > 0 {
			selectors = append(selectors, targets...)
		} else if rule.Find("mutate").Exists() {
			selectors = append(selectors, rule.Find("match"))
		}
	}
	return slices.ContainsFunc(selectors, selectsMachines)
}

// machineResource matches a kind or a resource that only machine APIs have, with or without its group and version.
var machineResource = regexp.MustCompile(`(?i)(^|/)(machine(deployment|set)|\w*machine(pool|template)|nodepool|hostedcluster|clusterclass|` +
	`(kubeadm|rke2|talos|kthrees|k0s\w*|eks|nodeadm|\w+managed)(controlplane|config)(template)?)(e?s)?$`)

// selectsMachines reports whether the part of a policy that chooses objects names such a kind, or the group of a
// machine API. Without its group, Cluster may be a database.
func selectsMachines(selector model.Value) bool {
	namesMachines := func(v model.Value) bool {
		group, _, _ := strings.Cut(v.Text(), "/")
		return machineResource.MatchString(v.Text()) || IsMachineAPIGroup(group)
	}
	return selector.Any(func(key string, field model.Value) bool {
		hasTypes := slices.Contains([]string{"kind", "kinds", "resources", "apiVersion", "apiGroups", "groups"}, key)
		return hasTypes && slices.ContainsFunc(append([]model.Value{field}, field.Items()...), namesMachines)
	})
}
