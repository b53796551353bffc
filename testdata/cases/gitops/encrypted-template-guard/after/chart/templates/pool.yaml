apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: shop-web
  annotations:
    os: {{ include .Values.os . }}
spec:
  clusterName: shop
  replicas: 4
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.33.1
      bootstrap:
        dataSecretName: shop-web
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: shop-web}
