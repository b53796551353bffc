apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: meadow}
spec:
  clusterName: fern
  replicas: 3
  selector: {}
  template:
    metadata: {labels: {team: shop}}
    spec:
      clusterName: fern
      version: v1.34.1
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: small}
