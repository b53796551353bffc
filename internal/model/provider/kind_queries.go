package provider

import (
	"slices"
	"strings"
)

// Fields lists the fields below a prefix that have the given effect, including their names in other API
// versions.
func (k *Kind) Fields(effect Effect, prefix string) []string {
	var out []string
	for _, rule := range k.Effects {
		for _, field := range rule.Fields {
			for _, alias := range k.aliases(field) {
				if name, ok := strings.CutPrefix(alias, prefix); ok && rule.Effect == effect {
					out = append(out, name)
				}
			}
		}
	}
	return out
}

// OnDelete reports whether a control plane keeps its machines until someone deletes them.
func (k *Kind) OnDelete(controlPlane Object) bool {
	return slices.ContainsFunc(k.ownAndContract(), func(description *Kind) bool {
		return description.Strategy != "" && stringAt(controlPlane, "spec."+description.Strategy) == "OnDelete"
	})
}

// FixedImage returns the field that names a pool's image both before and after a change. It is empty if
// the provider looks the image up by version.
func (k *Kind) FixedImage(old, changed Object) string {
	field := "spec." + k.ImageField
	if k.ImageField == "" || valueAt(old, field) == nil || valueAt(changed, field) == nil {
		return ""
	}
	return field
}

// FollowsBootstrapConfig reports whether editing a pool's bootstrap configuration
// replaces its instances.
func (k *Kind) FollowsBootstrapConfig(pool Object) bool {
	spec := k.normalize(State{Object: pool})
	// Descriptions treat the bootstrap configuration as a field of the pool.
	imaginedEdit := difference{path: path{{name: "BootstrapConfig"}}}
	return k.ruleFor(imaginedEdit, variables{self: spec, oldSelf: spec}).Effect == Replace
}

// MayLowerVersion reports whether a lower version of a MachinePool may replace its instances. The node
// pools of EKS and AKS ignore such an edit.
func (k *Kind) MayLowerVersion() bool {
	specAt := func(version string) Object { return Object{"MachinePool": Object{"version": version}} }
	imaginedEdit := difference{path: path{{name: "MachinePool"}, {name: "version"}}}
	return k.ruleFor(imaginedEdit, variables{self: specAt("v1.1.0"), oldSelf: specAt("v1.2.0")}).Effect != None
}
