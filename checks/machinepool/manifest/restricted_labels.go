package manifest

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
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
	for key, v := range p.ownLabels().Fields() {
		if !wellknown.KubeletMaySetLabel(key) {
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

const restrictedLabelsExample = poolExample + `spec:
  clusterName: prod
  template:
    metadata:
      labels:
        node-role.kubernetes.io/worker: ""
`
