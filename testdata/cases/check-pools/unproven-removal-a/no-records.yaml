apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: web
  namespace: fleet
  creationTimestamp: '2026-09-01T08:00:00Z'
  resourceVersion: '1'
  uid: machinedeployment-web
spec:
  clusterName: shop
  replicas: 7
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.33.2
      bootstrap: {dataSecretName: boot}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web}
