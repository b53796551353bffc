apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: prod}
spec:
  topology:
    classRef: {name: standard}
    version: v1.32.1
    controlPlane: {replicas: 3}
    workers:
      machineDeployments:
      - class: default
        name: web
