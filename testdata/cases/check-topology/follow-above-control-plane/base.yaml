apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: prod
  namespace: default
  resourceVersion: "4711"
spec:
  topology:
    classRef:
      name: class-a
    version: v1.32.0
    workers:
      machineDeployments:
      - class: workers
        name: md-0
        version: v1.32.0
