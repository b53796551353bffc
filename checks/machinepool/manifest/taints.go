package manifest

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func taints() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/taints", Severity: model.Error,
			Title: "Taints on a machine pool",
			Why: "The webhook of Cluster API v1.14 rejects every MachinePool with taints, and the feature gate MachineTaintPropagation is off by " +
				"default. The pool module has no taints input either.",
			Fix:    "Remove the taints, and pass them to the kubelet in the module's bootstrap data instead.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			CEL:    celTainted,
			Fails:  createExample("pool.yaml", taintsExample),
			Passes: createExample("pool.yaml", taintsExample, taintExample, " []"),
		},
		Check: eachPool(checkTaints),
	}
}

func checkTaints(p *pool, out *model.Sink) {
	if len(p.taints.Items()) == 0 {
		return
	}
	f := p.newFinding(p.taints, "taints are not accepted on machine pools: the webhook of Cluster API v1.14 rejects them, and MachineTaintPropagation is off by default")
	f.Fix = &model.Fix{Description: "remove the taints and set them where the kubelet registers, in the bootstrap data"}
	out.Report(f)
}

const taintsExample = poolExample + `spec:
  clusterName: prod
  template:
    spec:
      clusterName: prod
      taints:` + taintExample + "\n"

const taintExample = `
      - key: dedicated
        value: gpu
        effect: NoSchedule
        propagation: Always`
