apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {name: edge, namespace: fleet}
spec:
  replicas: 3
  version: v1.32.4
  machineTemplate:
    infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: edge}
  kubeadmConfigSpec:
    clusterConfiguration:
      networking: {podSubnet: 10.0.0.0/16}
