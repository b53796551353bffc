apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: prod
  namespace: default
spec:
  topology:
    classRef:
      name: class-a
    version: v1.32.1
    workers:
      machineDeployments:
      - class: workers
        name: md-0
