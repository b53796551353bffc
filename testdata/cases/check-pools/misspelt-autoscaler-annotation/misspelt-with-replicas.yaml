apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: web
  namespace: prod
  annotations: {cluster.x-k8s.io/cluster-autoscaler-node-group-min-size: "2", cluster.x-k8s.io/cluster-autoscaler-node-group-max-size: "9"}
spec:
  clusterName: shop
  replicas: 4
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.33.4
      bootstrap: {dataSecretName: web}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web}
