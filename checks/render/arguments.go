package render

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags/flagtable"
)

var (
	// argumentPath matches a path into the arguments of a program, and captures the part below them.
	argumentPath = regexp.MustCompile(`Args/(?:\d+/?)?([^/]*)$`)
	// plainValue matches a boolean, and a short number with an optional unit.
	plainValue = regexp.MustCompile(`^(true|false|-?\d{1,5}(\.\d{1,2})?([KMGT]i?|ms|[hms%])?)$`)
)

// isPlainArgument reports whether an entry names a flag of a Kubernetes component, or gives it a number
// or a boolean. names are the names beside the entry. Bootstrap providers have three forms:
//
//	kubeletExtraArgs: {max-pods: "110"}
//	kubeletExtraArgs: [{name: max-pods, value: "110"}]
//	extraArgs: [max-pods=110]
func isPlainArgument(e *Entry, names []string) bool {
	match := argumentPath.FindStringSubmatch(e.Path)
	if match == nil {
		return false
	}

	switch key := match[1]; key {
	case "name":
		return flagtable.IsFlag(e.Value)
	case "value":
		return slices.ContainsFunc(names, flagtable.IsFlag) && plainValue.MatchString(e.Value)
	case "":
		flag, value, _ := strings.Cut(strings.TrimLeft(e.Value, "-"), "=")
		return flagtable.IsFlag(flag) && plainValue.MatchString(value)
	default:
		return flagtable.IsFlag(key) && plainValue.MatchString(e.Value)
	}
}
