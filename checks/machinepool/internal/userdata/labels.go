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

// RegisteredKeys returns the keys of the Node labels that a text passes to the kubelet, by a flag or by
// the configuration of RKE2 or K3s.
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

// kubeletLabels are the labels under kubernetes.io that a kubelet may set, in addition to those under
// kubelet.kubernetes.io and node.kubernetes.io.
var kubeletLabels = []string{
	"kubernetes.io/hostname", "kubernetes.io/os", "kubernetes.io/arch",
	"beta.kubernetes.io/instance-type", "beta.kubernetes.io/os", "beta.kubernetes.io/arch",
	"topology.kubernetes.io/zone", "topology.kubernetes.io/region",
	"failure-domain.beta.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region",
}

// Restricted reports whether a kubelet refuses to start when it is given this label.
func Restricted(key string) bool {
	namespace, _, qualified := strings.Cut(key, "/")
	if !qualified || slices.Contains(kubeletLabels, key) {
		return false
	}

	inDomain := func(domain string) bool { return strings.HasSuffix("."+namespace, "."+domain) }
	if inDomain("kubelet.kubernetes.io") || inDomain("node.kubernetes.io") {
		return false
	}
	return inDomain("kubernetes.io") || inDomain("k8s.io")
}
