apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: web
  namespace: prod
  annotations: {machine.openshift.io/cluster-api-autoscaler-node-group-min-size: "2", machine.openshift.io/cluster-api-autoscaler-node-group-max-size: "9", cluster.x-k8s.io/cluster-api-autoscaler-node-group-name: web}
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
