// Package delivery has the rules about how manifests reach a cluster. The pipeline finds the facts, and
// the functions here turn them into findings.
package delivery

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Rules lists the rules in the order of the documentation.
func Rules() []model.Meta {
	return []model.Meta{
		unstable, onlyInBase, scaleDown, noneAvailable, notCovered, windowNotOpen, disjointWindows, waitsForWindow,
		tooManyTogether, approvalVoided, missingTemplate, chartNotBumped, appliedTwice,
	}
}

func examplePool(name, template string) string {
	return model.ExampleObject(wellknown.ClusterAPIV1Beta2, "MachineDeployment", name, `spec:
  clusterName: prod
  replicas: 4
  selector: {}
  template:
    spec:
      clusterName: prod
      version: v1.32.1
      bootstrap: {dataSecretName: prod}
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: `+template+"\n")
}
