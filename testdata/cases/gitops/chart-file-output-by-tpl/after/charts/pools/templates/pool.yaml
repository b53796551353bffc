apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: shop-web
  namespace: fleet
spec:
  clusterName: shop
  replicas: {{ .Values.replicas }}
  selector: {}
  template:
    spec:
      clusterName: shop
      version: {{ .Values.version }}
      bootstrap:
        dataSecretName: shop-join
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: DockerMachineTemplate
        name: shop-web
