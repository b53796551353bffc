package kubeflags

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags/flagtable"
)

// ReadsValue reports whether a rule depends on the value of a flag, and not only on its name.
func ReadsValue(flag string) bool {
	flag = flagtable.Normalize(flag)
	switch flag {
	case "feature-gates", "cloud-provider", "node-labels", "enforce-node-allocatable":
		return true
	}
	if _, isField := kubeletFields[flag]; isField {
		return true
	}
	return formatByFlag()[flag] != nil || slices.Contains(pluginFlags, flag)
}
