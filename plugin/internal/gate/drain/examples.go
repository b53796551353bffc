package drain

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var drainableExample = example("maxUnavailable: 1", "True", "currentHealthy: 1, desiredHealthy: 0, disruptionsAllowed: 1")

func example(limit, ready, status string) model.Example {
	return model.Example{
		Args: "check -f new.yaml --base base.yaml --workload prod=workload.yaml",
		Files: "-- new.yaml --\n" + examplePool("v1.32.4") + "-- base.yaml --\n" + examplePool("v1.32.1") +
			"-- workload.yaml --\n" + fmt.Sprintf(exampleWorkload, ready, limit, status),
	}
}

func examplePool(version string) string {
	return model.ExampleObject(wellknown.ClusterAPIV1Beta2, "MachineDeployment", "prod-md-0", `spec:
  clusterName: prod
  replicas: 1
  selector: {}
  template:
    spec:
      clusterName: prod
      version: `+version+`
      bootstrap: {dataSecretName: prod}
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: prod
`)
}

const exampleWorkload = `apiVersion: v1
kind: Node
metadata:
  name: node-1
  annotations:
    cluster.x-k8s.io/owner-kind: MachineSet
    cluster.x-k8s.io/owner-name: prod-md-0-x7k2p
---
apiVersion: v1
kind: Namespace
metadata: {name: billing}
---
apiVersion: v1
kind: Pod
metadata:
  name: ledger-0
  namespace: billing
  labels: {app: ledger}
  ownerReferences: [{kind: StatefulSet, name: ledger, controller: true}]
spec: {nodeName: node-1}
status:
  phase: Running
  conditions: [{type: Ready, status: %q}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ledger, namespace: billing}
spec:
  %s
  selector: {matchLabels: {app: ledger}}
status: {expectedPods: 1, %s}
`
