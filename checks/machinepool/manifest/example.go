package manifest

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// These manifests are the common beginnings of the rules' examples.
const (
	poolExample = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: workers
`
	autoscaledExample = poolExample + `  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "5"
`
	// These end a pool's spec, its template or the template's spec with what admission requires.
	templateExample  = "  template:\n" + machineExample
	machineExample   = "    spec:\n      clusterName: prod\n" + bootstrapExample + referenceExample
	bootstrapExample = "      bootstrap:\n        dataSecretName: workers-bootstrap\n"
	referenceExample = "      infrastructureRef:\n        apiGroup: infrastructure.cluster.x-k8s.io\n        kind: TerraformMachinePool\n        name: workers\n"

	groupExample = `apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformMachinePool
metadata:
  name: workers
spec:
  source:
    image: registry.example.com/modules/pool:1.4.0
`
)

// createExample returns an example that checks a file of new objects. replace holds pairs of old and
// new text to apply to the manifest.
func createExample(file, manifest string, replace ...string) model.Example {
	return model.Example{Args: "check -f " + file + " --base none", Files: "-- " + file + " --\n" + strings.NewReplacer(replace...).Replace(manifest)}
}

// updateExample returns an example in which the replacements change an existing object.
func updateExample(manifest string, replace ...string) model.Example {
	return model.Example{Args: "check -f pool.yaml --base base.yaml", Files: createExample("pool.yaml", manifest, replace...).Files + "-- base.yaml --\n" + manifest}
}
