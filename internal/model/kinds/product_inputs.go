package kinds

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// InProductGroup reports whether a kind is in the API group of a product, whose clusters may name it.
func InProductGroup(gk model.GroupKind) bool {
	return slices.ContainsFunc(managers, func(m manager) bool { return m.role == Product && m.group == gk.Group })
}

// addOnFields of a product's cluster say what is installed into it.
var addOnFields = []string{"serviceSpec", "addons"}

// productInputs lists the objects that the cluster or template of a product may name. Products
// often give a name as a plain string, and imply the kind.
func productInputs(o *model.Object) []Link {
	var out []Link
	for key, field := range o.Find("spec").Fields() {
		if !slices.Contains(addOnFields, key) {
			out = append(out, namedIn(o.Group(), key, field)...)
		}
	}
	return out
}

func namedIn(group, key string, v model.Value) []Link {
	if v.IsScalar() {
		return namedBy(group, key, v.Text())
	}
	if kind, name := v.Find("kind").Text(), v.Find("name").Text(); kind == "HelmChart" && name != "" {
		return []Link{{Kind: kind, Name: name}}
	}
	var out []Link
	for inner, field := range v.Fields() {
		if inner == "name" {
			inner = key
		}
		out = append(out, namedIn(group, inner, field)...)
	}
	for _, item := range v.Items() {
		out = append(out, namedIn(group, key, item)...)
	}
	return out
}

func namedBy(group, key, name string) []Link {
	key = strings.ToLower(key)
	switch {
	case name == "":
		return nil
	case strings.Contains(key, "configmap"):
		return []Link{{Kind: "ConfigMap", Name: name}}
	case strings.Contains(key, "secret") && !strings.Contains(key, "credential"): // rotating a cloud credential replaces no machines
		return []Link{{Kind: "Secret", Name: name}}
	}
	return []Link{{Group: group, Name: name}}
}
