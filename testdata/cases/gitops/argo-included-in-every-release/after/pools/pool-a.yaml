apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: a
  namespace: fleet
spec:
  clusterName: shop
  replicas: 4
  selector:
    matchLabels: {pool: a}
  template:
    metadata:
      labels: {pool: a}
    spec:
      clusterName: shop
      version: v1.32.1
      bootstrap:
        dataSecretName: a-bootstrap
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: a-1
