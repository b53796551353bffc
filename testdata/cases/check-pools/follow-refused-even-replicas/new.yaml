apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: prod
  namespace: default
  labels:
    cluster.x-k8s.io/cluster-name: prod
spec:
  replicas: 4
  version: v1.32.1
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: prod-1
  kubeadmConfigSpec: {}
