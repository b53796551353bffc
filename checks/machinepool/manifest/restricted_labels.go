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
			Title: "A machine pool has node labels that a kubelet is not allowed to set",
			Why: "The instances of a pool of the Cluster API Terraform provider (CAPTF) have no Machine objects, so Cluster API does not copy " +
				"labels to their Nodes. Instead, each kubelet sets the labels when it registers its Node. The NodeRestriction admission plugin " +
				"allows a kubelet to set only a few labels in the kubernetes.io and k8s.io namespaces. With any other such label, the Node cannot " +
				"register, unless the pool's Terraform module filters the label out.",
			Fix: "Use label keys in a domain of your own, such as example.com/role. If you need a restricted label, set it on the Nodes with " +
				"another tool after they have joined.",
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
	for key, v := range p.labels.Fields() {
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
	out.Report(p.newFinding(firstRestricted, "the Nodes of this pool get their labels from the kubelet, and a kubelet is not allowed to set %s. "+
		"The Nodes either lack these labels or fail to register, so use label keys in a domain of your own", strings.Join(restrictedKeys, ", ")))
}

const restrictedLabelsExample = poolExample + `spec:
  clusterName: prod
  template:
    metadata:
      labels:
        node-role.kubernetes.io/worker: ""
` + machineExample
