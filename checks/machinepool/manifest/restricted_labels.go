package manifest

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func restrictedLabels() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/restricted-labels", Severity: model.Warning,
			Title: "Node labels that a kubelet is not allowed to set",
			Why: "Pool instances have no Machine, so Cluster API never syncs labels to their Nodes; labels go through the registration of the " +
				"kubelet. NodeRestriction lets a kubelet set labels of kubernetes.io and k8s.io only from a short list, and rejects the " +
				"registration of the Node otherwise, unless the module filters them.",
			Fix:    "Use labels in your own domain, or set these labels on the Nodes with another tool.",
			Source: "CAPTF MachinePool role, node_labels (input); NodeRestriction admission",
			Fails:  createExample("pool.yaml", restrictedLabelsExample),
			Passes: createExample("pool.yaml", restrictedLabelsExample, `node-role.kubernetes.io/worker: ""`, `node.kubernetes.io/pool: a
        example.com/team: a`),
		},
		Check: eachPool(checkRestrictedLabels),
	}
}

func checkRestrictedLabels(p *pool, out *model.Sink) {
	if p.usesOtherProvider() {
		return
	}
	var restrictedKeys []string
	var firstRestricted model.Value
	for key, v := range p.labels[0].Fields() {
		if !kubeletMaySet(key) {
			if len(restrictedKeys) == 0 {
				firstRestricted = v
			}
			restrictedKeys = append(restrictedKeys, key)
		}
	}
	if len(restrictedKeys) == 0 {
		return
	}
	out.Report(p.newFinding(firstRestricted, "a kubelet is not allowed to set %s: pool instances have no Machine, so labels are set at kubelet registration, where NodeRestriction rejects these", strings.Join(restrictedKeys, ", ")))
}

// kubeletMaySet reports whether NodeRestriction lets a kubelet set the label on its own Node.
func kubeletMaySet(key string) bool {
	namespace, _, ok := strings.Cut(key, "/")
	if !ok || (!inDomain(namespace, "kubernetes.io") && !inDomain(namespace, "k8s.io")) {
		return true
	}
	if inDomain(namespace, "kubelet.kubernetes.io") || inDomain(namespace, "node.kubernetes.io") {
		return true
	}
	switch key {
	case "kubernetes.io/hostname", "kubernetes.io/os", "kubernetes.io/arch",
		"topology.kubernetes.io/region", "topology.kubernetes.io/zone",
		"failure-domain.beta.kubernetes.io/region", "failure-domain.beta.kubernetes.io/zone",
		"beta.kubernetes.io/instance-type", "beta.kubernetes.io/os", "beta.kubernetes.io/arch":
		return true
	}
	return false
}

func inDomain(name, domain string) bool {
	return name == domain || strings.HasSuffix(name, "."+domain)
}

const restrictedLabelsExample = poolExample + `spec:
  clusterName: prod
  template:
    metadata:
      labels:
        node-role.kubernetes.io/worker: ""
`
