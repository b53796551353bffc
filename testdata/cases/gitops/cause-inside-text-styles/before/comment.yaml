apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: comment, namespace: fleet}
spec:
  version: v1.33.1
  replicas: 3
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: cp}
  kubeadmConfigSpec:
    files:
    - content: |
        one
        two
        three
      path: /etc/start.sh
