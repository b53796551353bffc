apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: shop-web, namespace: shop}
spec:
  clusterName: shop
  replicas: 4
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.33.2
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: web-1}
