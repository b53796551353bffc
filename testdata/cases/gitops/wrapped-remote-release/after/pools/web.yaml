apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: shop-web
  namespace: fleet
spec:
  clusterName: shop
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.33.1
      bootstrap:
        dataSecretName: shop-join
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: DockerMachineTemplate
        name: shop-web
