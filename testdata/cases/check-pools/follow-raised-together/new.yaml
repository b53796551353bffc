apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: prod-md-0
  namespace: default
spec:
  clusterName: prod
  replicas: 4
  selector: {}
  template:
    spec:
      clusterName: prod
      version: v1.32.4
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: prod-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: prod-md-0
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: prod
  namespace: default
  labels:
    cluster.x-k8s.io/cluster-name: prod
spec:
  replicas: 3
  version: v1.32.4
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: prod-1
  kubeadmConfigSpec: {}
