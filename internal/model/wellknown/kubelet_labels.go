package wellknown

import (
	"slices"
	"strings"
)

// These lists are those of k8s.io/kubelet/pkg/apis.
var (
	reservedDomains = []string{"kubernetes.io", "k8s.io"}
	kubeletDomains  = []string{"kubelet.kubernetes.io", "node.kubernetes.io"}
	kubeletLabels   = []string{
		"kubernetes.io/hostname", "kubernetes.io/os", "kubernetes.io/arch",
		"topology.kubernetes.io/zone", "topology.kubernetes.io/region",
		"failure-domain.beta.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region",
		"beta.kubernetes.io/instance-type", "beta.kubernetes.io/os", "beta.kubernetes.io/arch",
	}
)

// KubeletMaySetLabel reports whether a kubelet may give its own Node a label. It refuses to start with any other.
func KubeletMaySetLabel(key string) bool {
	if !LabelInDomains(key, reservedDomains...) {
		return true
	}
	return LabelInDomains(key, kubeletDomains...) || slices.Contains(kubeletLabels, key)
}

// LabelInDomains reports whether the prefix of a label key is one of the domains, or a subdomain of one.
func LabelInDomains(key string, domains ...string) bool {
	prefix, _, hasPrefix := strings.Cut(key, "/")
	return hasPrefix && slices.ContainsFunc(domains, func(domain string) bool {
		return prefix == domain || strings.HasSuffix(prefix, "."+domain)
	})
}
