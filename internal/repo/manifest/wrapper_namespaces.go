package manifest

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// wrappedNamespaces says what a wrapper (an object that embeds manifests, such as a ManifestWork or a
// Policy) does with Namespaces. A computed name is represented by the text that computes it.
type wrappedNamespaces struct {
	// delivered are the Namespaces that it creates. Of those, pruned are deleted once it stops
	// delivering them.
	delivered, pruned []string
	// forbidden are the Namespaces that a policy deletes wherever it finds them.
	forbidden []string
}

// DeletedNamespaces returns the Namespaces that the change of a wrapper or ArtifactGenerator deletes. old is nil for a new
// object, and changed is nil for a deleted one. A name may be computed; see IsComputed.
func DeletedNamespaces(old, changed *model.Object) []string {
	before, after := namespacesOf(old), namespacesOf(changed)
	names := lists.Filter(after.forbidden, func(name string) bool { return !slices.Contains(before.forbidden, name) })
	// The edit that drops a Namespace may also switch pruning on.
	for _, name := range before.delivered {
		pruned := slices.Contains(before.pruned, name) || changed != nil && mayPrune(changed)
		if pruned && !slices.Contains(after.delivered, name) {
			names = append(names, name)
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return !CanDeleteNamespace(name) })
}

// IsComputed reports whether a name is a template, a pattern, encrypted or missing.
func IsComputed(name string) bool {
	return name == "" || strings.ContainsAny(name, "{$*") || strings.Contains(name, "ENC[")
}

func namespacesOf(o *model.Object) wrappedNamespaces {
	var found wrappedNamespaces
	if o == nil {
		return found
	}
	if o.Group() == wellknown.OCMPolicyGroup {
		return namespacesOfPolicy(o)
	}

	if o.GroupKind() == ArtifactGenerator { // With managedNamespaces, it creates the Namespaces of its artifacts.
		for _, artifact := range o.Find("spec", "artifacts").Items() {
			if name := artifact.Find("namespace").Text(); name != "" {
				found.addDelivered(name, mayPrune(o))
			}
		}
		return found
	}
	pathOfManifests := strings.Split(wrappers[o.GroupKind()].manifestsPath, ".")
	for _, embedded := range valuesAt(o.Value, pathOfManifests) {
		if IsNamespace(model.RefKind(embedded)) {
			found.addDelivered(embedded.Find("metadata", "name").Text(), mayPrune(o))
		}
	}
	return found
}

// namespacesOfPolicy reads a Policy or ConfigurationPolicy of Open Cluster Management.
func namespacesOfPolicy(policy *model.Object) wrappedNamespaces {
	var found wrappedNamespaces
	if poolspec.IsTrue(policy.Find("spec", "disabled")) {
		return found
	}
	for _, spec := range configurationPolicySpecs(policy) {
		// The action of a Policy overrides those of its templates.
		action := cmp.Or(policy.Find("spec", "remediationAction").Text(), spec.Find("remediationAction").Text())
		mayEnforce := strings.EqualFold(action, "enforce") || (action != "" && IsComputed(action))
		found.addConfigurationPolicy(spec, mayEnforce)
	}
	return found
}

func (n *wrappedNamespaces) addDelivered(name string, pruned bool) {
	n.delivered = append(n.delivered, name)
	if pruned {
		n.pruned = append(n.pruned, name)
	}
}

// configurationPolicySpecs returns the spec of a ConfigurationPolicy, or the specs of those in a
// Policy.
func configurationPolicySpecs(policy *model.Object) []model.Value {
	if policy.Kind == "ConfigurationPolicy" {
		return []model.Value{policy.Find("spec")}
	}
	return valuesAt(policy.Value, []string{"spec", "policy-templates", "*", "objectDefinition", "spec"})
}

var namespaceKind = regexp.MustCompile(`(?m)^[ -]*kind: *["']?(?:Namespace|Project)["']? *$`)

// addConfigurationPolicy records the Namespaces of a policy. A policy that is not enforced deletes
// nothing.
func (n *wrappedNamespaces) addConfigurationPolicy(spec model.Value, enforced bool) {
	pruned := enforced && policyPrunes(spec)
	for _, template := range spec.Find("object-templates").Items() {
		definition := template.Find("objectDefinition")
		name := definition.Find("metadata", "name").Text()
		switch {
		case !IsNamespace(model.RefKind(definition)):
			continue
		case !strings.EqualFold(template.Find("complianceType").Text(), "mustnothave"):
			n.addDelivered(name, pruned)
		case enforced && name == "":
			// A selector chooses the Namespaces.
			n.forbidden = append(n.forbidden, Canonical(template))
		case enforced:
			n.forbidden = append(n.forbidden, name)
		}
	}

	// A raw template is not YAML, so any edit of it may concern any Namespace. It gets a made-up name
	// that changes with its text, and that IsComputed accepts because of the brace.
	raw := spec.Find("object-templates-raw").Text()
	if !namespaceKind.MatchString(raw) {
		return
	}
	madeUpName := "{" + raw
	n.addDelivered(madeUpName, pruned)
	if enforced && strings.Contains(strings.ToLower(raw), "mustnothave") {
		n.forbidden = append(n.forbidden, madeUpName)
	}
}

func policyPrunes(spec model.Value) bool {
	return cmp.Or(spec.Find("pruneObjectBehavior").Text(), "None") != "None"
}

// mayPrune reports whether a wrapper may delete an object that it stops delivering.
func mayPrune(o *model.Object) bool {
	spec := o.Find("spec")
	switch o.Group() {
	case wellknown.OCMPolicyGroup:
		return slices.ContainsFunc(configurationPolicySpecs(o), policyPrunes) && !strings.EqualFold(spec.Find("remediationAction").Text(), "inform")
	case wellknown.OCMWorkGroup:
		return cmp.Or(spec.Find("manifestWorkTemplate"), spec).Find("deleteOption", "propagationPolicy").Text() != "Orphan"
	case ArtifactGenerator.Group:
		return poolspec.IsTrue(spec.Find("managedNamespaces", "prune"))
	case wellknown.HiveGroup:
		return spec.Find("resourceApplyMode").Text() == "Sync"
	}
	// The remaining wrapper is Crossplane's Object.
	if policies := StringItems(spec.Find("managementPolicies")); len(policies) > 0 && !slices.Contains(policies, "*") {
		return slices.Contains(policies, "Delete")
	}
	return spec.Find("deletionPolicy").Text() != "Orphan"
}
