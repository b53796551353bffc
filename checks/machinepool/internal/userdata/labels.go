package userdata

import (
	"regexp"
	"slices"
	"strings"
)

var (
	labelsFlag = regexp.MustCompile(`--node-labels?[= ][\\"']*([^\s"'\\]*)`)
	// labelsSetting is the list in the configuration of RKE2 and K3s.
	labelsSetting = regexp.MustCompile(`node-label\+?"?:((?:[\s\[,"'-]+[\w./-]+=[\w.-]*)+)`)
	labelKey      = regexp.MustCompile(`(\w[\w./-]*)=`)
)

// LabelFlags returns the value of each --node-labels in a text.
func LabelFlags(text string) []string {
	var values []string
	for _, match := range labelsFlag.FindAllStringSubmatch(text, -1) {
		values = append(values, match[1])
	}
	return values
}

// RegisteredKeys lists the keys of the labels that a text visibly gives to the kubelet.
func RegisteredKeys(text string) []string {
	values := LabelFlags(text)
	for _, match := range labelsSetting.FindAllStringSubmatch(text, -1) {
		values = append(values, match[1])
	}

	var keys []string
	for _, match := range labelKey.FindAllStringSubmatch(strings.Join(values, ","), -1) {
		keys = append(keys, match[1])
	}
	return keys
}

// kubeletLabels are those outside its own namespaces that a kubelet may set.
var kubeletLabels = []string{
	"kubernetes.io/hostname", "kubernetes.io/os", "kubernetes.io/arch",
	"beta.kubernetes.io/instance-type", "beta.kubernetes.io/os", "beta.kubernetes.io/arch",
	"topology.kubernetes.io/zone", "topology.kubernetes.io/region",
	"failure-domain.beta.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region",
}

// Restricted reports a label with which a kubelet refuses to start.
func Restricted(key string) bool {
	namespace, _, qualified := strings.Cut(key, "/")
	if !qualified || slices.Contains(kubeletLabels, key) {
		return false
	}

	within := func(domain string) bool { return strings.HasSuffix("."+namespace, "."+domain) }
	if within("kubelet.kubernetes.io") || within("node.kubernetes.io") {
		return false
	}
	return within("kubernetes.io") || within("k8s.io")
}
