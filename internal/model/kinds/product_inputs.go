package kinds

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// productInputs lists the objects that a custom resource of a product, such as k0rdent or Rancher, may
// refer to. We do not know its schema, and a reference is often a plain string. So every string of the spec
// counts as a name, and its key hints at the kind:
//
//	secretRef: {name: x}  the Secret x
//	configMapName: x      the ConfigMap x
//	template: x           any object x in the product's own API group
//
// A string that is no name simply matches no object.
func productInputs(o *model.Object) []Link {
	var out []Link
	for key, field := range o.Find("spec").Fields() {
		if !slices.Contains(addOnFields, key) {
			out = append(out, linksBelow(o.Group(), key, field)...)
		}
	}
	return out
}

// addOnFields of a product's cluster list its add-ons, which do not affect machines.
var addOnFields = []string{"serviceSpec", "addons"}

// linksBelow returns the possible references in the value of a key. group is the product's API group.
func linksBelow(group, key string, v model.Value) []Link {
	if v.IsScalar() {
		return guessLink(group, key, v.Text())
	}
	if kind, name := v.Find("kind").Text(), v.Find("name").Text(); kind == "HelmChart" && name != "" {
		return []Link{{Kind: kind, Name: name}} // This kind is Flux's, and so not in the product's group.
	}
	var out []Link
	for childKey, child := range v.Fields() {
		if childKey == "name" {
			childKey = key // In secretRef.name, only the parent's key hints at the kind.
		}
		out = append(out, linksBelow(group, childKey, child)...)
	}
	for _, item := range v.Items() {
		out = append(out, linksBelow(group, key, item)...)
	}
	return out
}

// guessLink takes a string for the name of an object, and guesses the kind from the field's key.
func guessLink(group, key, name string) []Link {
	key = strings.ToLower(key)
	switch {
	case name == "":
		return nil
	case strings.Contains(key, "configmap"):
		return []Link{{Kind: "ConfigMap", Name: name}}
	case strings.Contains(key, "secret") && !strings.Contains(key, "credential"):
		// Cloud credentials are left out, because rotating them replaces no machines.
		return []Link{{Kind: "Secret", Name: name}}
	}
	return []Link{{Group: group, Name: name}}
}

// InProductGroup reports whether a kind is in the API group of a product built on Cluster API, such as k0rdent.
func InProductGroup(gk model.GroupKind) bool {
	return slices.ContainsFunc(managers, func(m manager) bool { return m.role == Product && m.group == gk.Group })
}
