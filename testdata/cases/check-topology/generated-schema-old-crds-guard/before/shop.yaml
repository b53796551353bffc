apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: shop, namespace: fleet}
spec:
  topology:
    class: general
    version: v1.33.1
    controlPlane: {replicas: 3}
    workers:
      machineDeployments:
      - {class: worker, name: web, replicas: 4}
