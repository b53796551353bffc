apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: lab-web
  namespace: dev
  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "2"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "19"
spec:
  clusterName: lab
  selector: {}
  template:
    spec:
      clusterName: lab
      version: v1.33.9
      bootstrap: {dataSecretName: lab}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: lab-web}
