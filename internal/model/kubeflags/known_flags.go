package kubeflags

import "slices"

// ReadsValue reports whether a rule depends on the value of a flag, and not only on its name.
func ReadsValue(flag string) bool {
	flag = normalizeFlag(flag)
	switch flag {
	case "feature-gates", "cloud-provider", "node-labels", "enforce-node-allocatable":
		return true
	}
	if _, isField := kubeletFields[flag]; isField {
		return true
	}
	return formatByFlag()[flag] != nil || slices.Contains(pluginFlags, flag)
}

// IsFlag reports whether any component has or had a flag of this name.
func IsFlag(name string) bool {
	name = normalizeFlag(name)
	return slices.ContainsFunc(Components(), func(c Component) bool {
		_, listed := flags()[tableKey{c, name}]
		return listed
	})
}
