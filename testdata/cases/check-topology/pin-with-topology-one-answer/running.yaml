apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: clusters}
spec:
  topology:
    classRef: {name: standard}
    version: v1.32.1
    workers:
      machineDeployments:
      - {class: workers, name: web}
      - {class: workers, name: gpu}
