package pools

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// samplePool is the MachineDeployment of the rules' examples. One of its two machines has the new
// version.
var samplePool = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: default, resourceVersion: "1"}
spec: {paused: false}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: md-0, namespace: default, resourceVersion: "1"}
spec:
  clusterName: shop
  replicas: 2
  rollout: {strategy: {type: RollingUpdate}}
  selector: {}
  template: {spec: {clusterName: shop, version: v1.33.1, ` + sampleRefs + `}}
status: {replicas: 2}
---
` + sampleSet("md-0-a", "2026-03-01T08:00:00Z", "v1.32.1") + sampleSet("md-0-b", "2026-09-20T09:00:00Z", "v1.33.1") +
	sampleMachine("md-0-a", "2026-03-01T08:00:00Z", "v1.32.1") + "---\n" + sampleMachine("md-0-b", "2026-09-20T09:00:00Z", "v1.33.1")

const sampleRefs = `bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: workers}}, ` +
	`infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: workers}`

// sampleSet is a MachineSet of samplePool with one machine.
func sampleSet(name, created, version string) string {
	return model.ExampleObject(wellknown.ClusterAPIV1Beta2, "MachineSet", name, `  creationTimestamp: "`+created+`"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: md-0, controller: true}]
spec:
  clusterName: shop
  replicas: 1
  selector: {}
  template: {spec: {clusterName: shop, version: `+version+`, `+sampleRefs+`}}
status: {replicas: 1, availableReplicas: 1}
---
`)
}

func sampleMachine(set, created, version string) string {
	return model.ExampleObject(wellknown.ClusterAPIV1Beta2, "Machine", set+"-0", `  creationTimestamp: "`+created+`"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: `+set+`, controller: true}]
spec: {clusterName: shop, version: `+version+`}
status: {conditions: []}
`)
}

// sampleControlPlane is the control plane of the rules' examples, with one Machine and its
// KubeadmConfig.
const sampleControlPlane = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: default, resourceVersion: "1"}
spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: cp}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: cp, namespace: default, resourceVersion: "1", generation: 2}
spec:
  replicas: 1
  version: v1.33.1
  machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: cp}}}
  kubeadmConfigSpec: {clusterConfiguration: {certificatesDir: /etc/pki}}
status: {observedGeneration: 2, replicas: 1, upToDateReplicas: 1, availableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: cp-0
  namespace: default
  creationTimestamp: "2026-03-01T08:00:00Z"
  ownerReferences: [{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlane, name: cp, controller: true}]
spec:
  clusterName: shop
  version: v1.33.1
  bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: cp-0}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfig
metadata: {name: cp-0, namespace: default}
spec: {clusterConfiguration: {certificatesDir: /etc/pki, featureGates: {ControlPlaneKubeletLocalMode: true}}, joinConfiguration: {controlPlane: {}}}
`

// example returns a rule's example. changes has pairs of old and new text, which are applied to sample.
func example(sample string, changes ...string) model.Example {
	return model.Example{
		Args:  "explain -f pool.yaml --now 2026-09-20T10:30:00Z",
		Files: "-- pool.yaml --\n" + strings.NewReplacer(changes...).Replace(sample),
	}
}
