apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: RKE2ControlPlane
metadata: {name: shop, namespace: fleet}
spec:
  replicas: 3
  version: v1.34.1+rke2r1
  rolloutStrategy: {type: RollingUpdate}
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: shop}
  agentConfig:
    nodeLabels:
    - topology.kubernetes.io/${SCOPE}=a
    - node-role.kubernetes.io/edge=${VALUE}
