package manifest

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func bootstrapEmpty() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/bootstrap-empty", Severity: model.Warning,
			Title: "The name of a MachinePool's bootstrap Secret is empty",
			Why: "The Cluster API Terraform provider (CAPTF) treats an empty spec.template.spec.bootstrap.dataSecretName as not set. The pool then " +
				"waits for bootstrap data, and creates no instances in the meantime.",
			Fix: "Set dataSecretName to the name of the Secret that contains the bootstrap data. Alternatively, remove dataSecretName, and refer " +
				"to a bootstrap configuration in bootstrap.configRef.",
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
	f := p.newFinding(name, "bootstrap.dataSecretName is empty, which counts as not set, so the pool keeps waiting for bootstrap data (WaitingForBootstrapData)")
	f.Fix = &model.Fix{Description: "set dataSecretName to the name of the bootstrap Secret, or remove dataSecretName and set bootstrap.configRef"}
	out.Report(f)
}

const bootstrapEmptyExample = poolExample + `spec:
  clusterName: prod
  template:
    spec:
      clusterName: prod
      bootstrap:
        dataSecretName: ""
` + referenceExample
