apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: shop-01
  namespace: prod
spec:
  topology:
    classRef:
      name: general
    version: v1.33.1
    controlPlane:
      replicas: 3
    workers:
      machineDeployments:
      - {class: worker, name: web, replicas: 20}
