apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: default, resourceVersion: "1"}
spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: cp}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: md-0, namespace: default, resourceVersion: "1"}
spec:
  clusterName: shop
  replicas: 1
  rollout: {strategy: {type: RollingUpdate}}
  selector: {}
  template: {spec: {clusterName: shop, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: workers}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: workers}}}
status: {replicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: md-0-a
  namespace: default
  creationTimestamp: "2026-03-01T08:00:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: md-0, controller: true}]
spec:
  clusterName: shop
  replicas: 1
  selector: {}
  template: {spec: {clusterName: shop, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: workers}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: workers}}}
status: {replicas: 1, availableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: md-0-a-0
  namespace: default
  creationTimestamp: "2026-03-01T08:00:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: md-0-a, controller: true}]
spec: {clusterName: shop, version: v1.32.1}
status: {conditions: []}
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
