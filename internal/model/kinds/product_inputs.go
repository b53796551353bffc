package kinds

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// InProductGroup reports whether a kind is in the API group of a product built on Cluster API, such as k0rdent.
func InProductGroup(gk model.GroupKind) bool {
	return slices.ContainsFunc(managers, func(m manager) bool { return m.role == Product && m.group == gk.Group })
}

// addOnFields of a product's cluster list its add-ons, which do not affect machines.
var addOnFields = []string{"serviceSpec", "addons"}

// productInputs lists the objects that the cluster or template of a product may name. Products
// often give a name as a plain string, and imply the kind.
func productInputs(o *model.Object) []Link {
	var out []Link
	for key, field := range o.Find("spec").Fields() {
		if !slices.Contains(addOnFields, key) {
			out = append(out, linksBelow(o.Group(), key, field)...)
		}
	}
	return out
}

// linksBelow returns the links in a field's value. A "name" counts under its parent's key, such as secretRef.
func linksBelow(group, key string, v model.Value) []Link {
	if v.IsScalar() {
		return guessLink(group, key, v.Text())
	}
	if kind, name := v.Find("kind").Text(), v.Find("name").Text(); kind == "HelmChart" && name != "" {
		return []Link{{Kind: kind, Name: name}}
	}
	var out []Link
	for inner, field := range v.Fields() {
		if inner == "name" {
			inner = key
		}
		out = append(out, linksBelow(group, inner, field)...)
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
