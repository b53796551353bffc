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
      version: {{ .Values.kubernetesVersion }}
      bootstrap:
        dataSecretName: shop-web
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: shop-web}
