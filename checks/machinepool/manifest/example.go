package manifest

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Manifests that examples start with. What differs between the failing and the passing
// one is a replacement, as pairs of old and new text.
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
	groupExample = `apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformMachinePool
metadata:
  name: workers
spec:
  source:
    image: registry.example.com/modules/pool:1.4.0
`
)

// created is the example of a file with objects that are new.
func created(file, manifest string, replace ...string) model.Example {
	return model.Example{Args: "check -f " + file + " --base none", Files: "-- " + file + " --\n" + strings.NewReplacer(replace...).Replace(manifest)}
}

// changed is the example of an object that is there already, where the replacement is the change.
func changed(manifest string, replace ...string) model.Example {
	return model.Example{Args: "check -f pool.yaml --base base.yaml", Files: created("pool.yaml", manifest, replace...).Files + "-- base.yaml --\n" + manifest}
}
