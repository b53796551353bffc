apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: web
  namespace: fleet
spec:
  clusterName: shop
  replicas: 4
  selector:
    matchLabels: {pool: web}
  template:
    metadata:
      labels: {pool: web}
    spec:
      clusterName: shop
      version: v1.33.0
      bootstrap:
        dataSecretName: web-bootstrap
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: web-1
