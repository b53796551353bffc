package kubeflags

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
)

// kubeletFields maps the checked fields of a KubeletConfiguration to their flags. A field without a
// flag maps to its own name.
var kubeletFields = map[string]string{
	"containerLogMaxFiles":            "container-log-max-files",
	"containerLogMaxSize":             "container-log-max-size",
	"cpuManagerPolicy":                "cpu-manager-policy",
	"enforceNodeAllocatable":          "enforce-node-allocatable",
	"evictionHard":                    "eviction-hard",
	"evictionSoft":                    "eviction-soft",
	"evictionSoftGracePeriod":         "eviction-soft-grace-period",
	"featureGates":                    "feature-gates",
	"hairpinMode":                     "hairpin-mode",
	"imageGCHighThresholdPercent":     "image-gc-high-threshold",
	"imageGCLowThresholdPercent":      "image-gc-low-threshold",
	"kubeReserved":                    "kube-reserved",
	"kubeReservedCgroup":              "kube-reserved-cgroup",
	"memoryManagerPolicy":             "memory-manager-policy",
	"providerID":                      "provider-id",
	"registerNode":                    "register-node",
	"reservedSystemCPUs":              "reserved-cpus",
	"serializeImagePulls":             "serialize-image-pulls",
	"systemReserved":                  "system-reserved",
	"systemReservedCgroup":            "system-reserved-cgroup",
	"tlsCipherSuites":                 "tls-cipher-suites",
	"tlsMinVersion":                   "tls-min-version",
	"topologyManagerPolicy":           "topology-manager-policy",
	"topologyManagerScope":            "topology-manager-scope",
	"crashLoopBackOff":                "crashLoopBackOff",
	"imageMaximumGCAge":               "imageMaximumGCAge",
	"maxParallelImagePulls":           "maxParallelImagePulls",
	"memorySwap":                      "memorySwap",
	"shutdownGracePeriod":             "shutdownGracePeriod",
	"shutdownGracePeriodCriticalPods": "shutdownGracePeriodCriticalPods",
}

// KubeletFields lists the fields that OfKubeletConfiguration reads, each with the name of its argument.
func KubeletFields() iter.Seq2[string, string] { return maps.All(kubeletFields) }

// OfKubeletConfiguration turns a KubeletConfiguration into the arguments that would say the same.
func OfKubeletConfiguration(config map[string]any) []Argument {
	var out []Argument
	for _, field := range slices.Sorted(maps.Keys(config)) {
		name, isChecked := kubeletFields[field]
		if !isChecked || config[field] == nil {
			continue
		}

		items := flagItems(name, config[field])
		if name != "feature-gates" {
			items = []string{strings.Join(items, ",")}
		}
		// Each gate is an argument of its own, since each may come from another patch.
		for _, item := range items {
			out = append(out, Argument{Name: name, Value: item, KubeletConfigField: field})
		}
	}
	return out
}

// flagItems converts a field's value to the comma-separated items of its flag.
func flagItems(flag string, value any) []string {
	separator := "="
	if f := formatByFlag()[flag]; f != nil && f.Form == "thresholds" {
		separator = "<"
	}

	var items []string
	switch value := value.(type) {
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(value)) {
			if value[name] != nil {
				items = append(items, name+separator+fmt.Sprint(value[name]))
			}
		}
	case []any:
		for _, item := range value {
			items = append(items, fmt.Sprint(item))
		}
	default:
		items = append(items, fmt.Sprint(value))
	}
	return items
}
