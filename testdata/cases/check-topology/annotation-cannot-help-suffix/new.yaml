apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: prod
  namespace: default
spec:
  topology:
    classRef:
      name: class-a
    version: v1.33.2+k0s
    workers:
      machineDeployments:
      - class: workers
        name: md-0
