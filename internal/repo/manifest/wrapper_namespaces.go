package manifest

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// carriedNamespaces is what a wrapper does with Namespaces. One whose name is computed stands
// here with the text that computes it.
type carriedNamespaces struct {
	// delivered are created. Those that are pruned are deleted once they are no longer delivered.
	delivered, pruned []string
	// forbidden are deleted wherever they are found.
	forbidden []string
}

// DeletedNamespaces lists the Namespaces that the change of a wrapper deletes. Old is nil for a
// new wrapper, and changed for a deleted one. Ask IsComputed about each name.
func DeletedNamespaces(old, changed *model.Object) []string {
	before, after := namespacesOf(old), namespacesOf(changed)
	var names []string
	for _, name := range after.forbidden {
		if !slices.Contains(before.forbidden, name) {
			names = append(names, name)
		}
	}
	// The edit that drops a Namespace may also switch pruning on.
	for _, name := range before.delivered {
		pruned := slices.Contains(before.pruned, name) || changed != nil && prunes(changed)
		if pruned && !slices.Contains(after.delivered, name) {
			names = append(names, name)
		}
	}
	return names
}

// IsComputed reports whether a name is filled in later, or cannot be read.
func IsComputed(name string) bool {
	return name == "" || strings.ContainsAny(name, "{$*") || strings.Contains(name, "ENC[")
}

func namespacesOf(o *model.Object) carriedNamespaces {
	var found carriedNamespaces
	switch {
	case o == nil:
	case o.Group() != ocmPolicy:
		for _, v := range valuesAt(o.Value, strings.Split(wrappers[o.GroupKind()].manifests, ".")) {
			if IsNamespace(model.RefKind(v)) {
				found.deliver(v.Find("metadata", "name").Text(), prunes(o))
			}
		}
	case True(o.Find("spec", "disabled")):
	default:
		for _, spec := range configurationSpecs(o) {
			// The action of a Policy overrides those of its templates.
			action := cmp.Or(o.Find("spec", "remediationAction").Text(), spec.Find("remediationAction").Text())
			found.addConfiguration(spec, strings.EqualFold(action, "enforce") || action != "" && IsComputed(action))
		}
	}
	return found
}

func (n *carriedNamespaces) deliver(name string, pruned bool) {
	n.delivered = append(n.delivered, name)
	if pruned {
		n.pruned = append(n.pruned, name)
	}
}

// configurationSpecs are those of a ConfigurationPolicy, or of the ones in a Policy.
func configurationSpecs(policy *model.Object) []model.Value {
	if policy.Kind == "ConfigurationPolicy" {
		return []model.Value{policy.Find("spec")}
	}
	return valuesAt(policy.Value, []string{"spec", "policy-templates", "*", "objectDefinition", "spec"})
}

var namespaceKind = regexp.MustCompile(`(?m)^[ -]*kind: *["']?(?:Namespace|Project)["']? *$`)

// addConfiguration takes a ConfigurationPolicy. One that only informs deletes nothing.
func (n *carriedNamespaces) addConfiguration(spec model.Value, enforced bool) {
	pruned := enforced && policyPrunes(spec)
	for _, template := range spec.Find("object-templates").Items() {
		definition := template.Find("objectDefinition")
		name := definition.Find("metadata", "name").Text()
		switch {
		case !IsNamespace(model.RefKind(definition)):
		case !strings.EqualFold(template.Find("complianceType").Text(), "mustnothave"):
			n.deliver(name, pruned)
		case enforced && name == "": // a selector chooses them
			n.forbidden = append(n.forbidden, Canonical(template))
		case enforced:
			n.forbidden = append(n.forbidden, name)
		}
	}
	// A raw template is no YAML, so any edit of it may concern any Namespace.
	raw := spec.Find("object-templates-raw").Text()
	if !namespaceKind.MatchString(raw) {
		return
	}
	n.deliver("{"+raw, pruned)
	if enforced && strings.Contains(strings.ToLower(raw), "mustnothave") {
		n.forbidden = append(n.forbidden, "{"+raw)
	}
}

func policyPrunes(spec model.Value) bool {
	return cmp.Or(spec.Find("pruneObjectBehavior").Text(), "None") != "None"
}

// prunes reports whether a wrapper may delete an object that it stops delivering.
func prunes(o *model.Object) bool {
	spec := o.Find("spec")
	switch o.Group() {
	case ocmPolicy:
		return slices.ContainsFunc(configurationSpecs(o), policyPrunes) && !strings.EqualFold(spec.Find("remediationAction").Text(), "inform")
	case ocmWork:
		return cmp.Or(spec.Find("manifestWorkTemplate"), spec).Find("deleteOption", "propagationPolicy").Text() != "Orphan"
	case hive:
		return spec.Find("resourceApplyMode").Text() == "Sync"
	}
	if policies := Texts(spec.Find("managementPolicies")); len(policies) > 0 && !slices.Contains(policies, "*") {
		return slices.Contains(policies, "Delete")
	}
	return spec.Find("deletionPolicy").Text() != "Orphan"
}
