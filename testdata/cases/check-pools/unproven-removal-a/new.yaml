apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: web
  namespace: fleet
spec:
  clusterName: shop
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.33.2
      bootstrap: {dataSecretName: boot}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web}
