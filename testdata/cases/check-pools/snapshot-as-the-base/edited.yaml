apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: c, namespace: d}
spec: {controlPlaneRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: cp}}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: md, namespace: d}
spec:
  clusterName: c
  replicas: 3
  selector: {matchLabels: {}}
  template:
    spec:
      clusterName: c
      version: v1.31.2
      bootstrap: {configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: k}}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: FooMachineTemplate, name: f}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: FooMachineTemplate
metadata: {name: f, namespace: d}
spec: {template: {spec: {size: big, bindpw: sunshine, passcode: 4711, activationCode: abcd}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfigTemplate
metadata: {name: k, namespace: d}
spec:
  template:
    spec:
      preKubeadmCommands: ["echo bye"]
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {name: cp, namespace: d}
spec:
  version: v1.31.2
  replicas: 3
  machineTemplate: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: FooMachineTemplate, name: f}}
  kubeadmConfigSpec:
    preKubeadmCommands: ["echo bye"]
    joinConfiguration: {nodeRegistration: {name: "--creds robot:sunshine"}}
