package manifest

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func bootstrapEmpty() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/bootstrap-empty", Severity: model.Warning,
			Title:  "The bootstrap secret name is empty",
			Why:    "An empty dataSecretName counts as unset, so the pool waits indefinitely for bootstrap data.",
			Fix:    "Set the name of the secret, or remove the key and use configRef.",
			Source: "CAPTF MachinePool role, bootstrap_data (input)",
			Fails:  createExample("pool.yaml", bootstrapEmptyExample),
			Passes: createExample("pool.yaml", bootstrapEmptyExample, `""`, "workers-bootstrap"),
		},
		Check: eachPool(checkBootstrapEmpty),
	}
}

func checkBootstrapEmpty(p *pool, out *model.Sink) {
	name := p.template.Get("bootstrap", "dataSecretName")
	// An empty name is usual for the managed pools of other providers.
	if !name.Exists() || name.Text() != "" || p.usesOtherProvider() {
		return
	}
	f := p.newFinding(name, "dataSecretName is empty, which counts as not set: the pool stays in WaitingForBootstrapData")
	f.Fix = &model.Fix{Description: "set the name of the secret, or remove the key and use configRef"}
	out.Report(f)
}

const bootstrapEmptyExample = poolExample + `spec:
  clusterName: prod
  template:
    spec:
      clusterName: prod
      bootstrap:
        dataSecretName: ""
`
