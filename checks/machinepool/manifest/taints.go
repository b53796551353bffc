package manifest

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func taints() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/taints", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByAdmission,
			Title: "A machine pool has taints, which Cluster API rejects",
			Why: "The webhook of Cluster API v1.14 rejects every MachinePool that has taints, and the feature gate MachineTaintPropagation is off " +
				"by default. The Cluster API Terraform provider (CAPTF) does not pass taints to the pool's Terraform module either.",
			Fix: "Remove the taints from the machine pool. Make the kubelet register its Node with the taints instead, for example with " +
				"joinConfiguration.nodeRegistration.taints in the pool's KubeadmConfig.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			CEL:    celTainted,
			Fails:  createExample("pool.yaml", taintsExample),
			Passes: createExample("pool.yaml", taintsExample, taintsField, ""),
		},
		Check: eachPool(checkTaints),
	}
}

func checkTaints(p *pool, out *model.Sink) {
	if len(p.taints.Items()) == 0 {
		return
	}
	f := p.newFinding(p.taints, "taints are not accepted on machine pools, so the webhook of Cluster API v1.14 rejects this pool")
	f.Fix = &model.Fix{Description: "remove the taints, and set them in the pool's bootstrap configuration instead, for example in joinConfiguration.nodeRegistration.taints of a KubeadmConfig"}
	out.Report(f)
}

const taintsExample = poolExample + `spec:
  clusterName: prod
` + templateExample + taintsField

const taintsField = `      taints:
      - key: dedicated
        value: gpu
        effect: NoSchedule
        propagation: Always
`
