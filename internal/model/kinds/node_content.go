package kinds

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// NodeContent lists the ConfigMaps and Secrets whose content HyperShift puts on the nodes of
// a NodePool or HostedCluster.
func NodeContent(o *model.Object) []model.Reference {
	spec := o.Find("spec")
	configs := slices.Concat(spec.Find("config").Items(), spec.Find("tuningConfig").Items())
	configs = append(configs, spec.Find("additionalTrustBundle"), spec.Find("configuration", "proxy", "trustedCA"))
	var out []model.Reference
	for kind, refs := range map[string][]model.Value{"ConfigMap": configs, "Secret": {spec.Find("sshKey")}} {
		for _, ref := range refs {
			if name := ref.Find("name").Text(); name != "" {
				out = append(out, model.Reference{GroupKind: model.GroupKind{Kind: kind}, Namespace: o.Namespace, Name: name})
			}
		}
	}
	return out
}

// IsNodeConfig reports whether a ConfigMap has the form that a NodePool takes its
// configuration or tuning from.
func IsNodeConfig(o *model.Object) bool {
	if o.Kind != "ConfigMap" {
		return false
	}
	return strings.Contains(o.Find("data", "config").Text()+o.Find("data", "tuning").Text(), ".openshift.io/v")
}
