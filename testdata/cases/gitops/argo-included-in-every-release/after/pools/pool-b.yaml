apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: b
  namespace: fleet
spec:
  clusterName: shop
  replicas: 4
  selector:
    matchLabels: {pool: b}
  template:
    metadata:
      labels: {pool: b}
    spec:
      clusterName: shop
      version: v1.32.1
      bootstrap:
        dataSecretName: b-bootstrap
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: b-1
