apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: shop}
spec:
  clusterName: shop
  replicas: 4
  template:
    spec:
      clusterName: shop
      bootstrap: {dataSecretName: web}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web}
      version: v1.33.1
