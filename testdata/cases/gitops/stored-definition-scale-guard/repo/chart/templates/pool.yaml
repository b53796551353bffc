apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: shop-web
spec:
  clusterName: shop
  replicas: {{ .Values.count }}
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.33.1
      bootstrap:
        dataSecretName: join-{{ .Values.size }}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: shop-web}
