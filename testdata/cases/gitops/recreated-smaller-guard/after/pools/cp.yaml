apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: shop-cp, namespace: prod}
spec:
  replicas: 3
  version: v1.33.2
  kubeadmConfigSpec:
    preKubeadmCommands: [echo a]
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: cp-1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: cp-1, namespace: prod}
spec: {template: {spec: {instanceType: m6i.large}}}
