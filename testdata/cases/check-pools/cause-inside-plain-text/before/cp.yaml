apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: shop, namespace: fleet, labels: {cluster.x-k8s.io/cluster-name: shop}}
spec:
  replicas: 3
  version: v1.33.1
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: HCloudMachineTemplate, name: cp-1}
  kubeadmConfigSpec:
    files:
    - path: /etc/a.sh
      content: |
        echo one
        echo two
        echo three
        echo four
    preKubeadmCommands:
    - echo a
    - echo one
      two
      three
