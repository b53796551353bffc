apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: mill
  namespace: fleet
spec:
  topology:
    classRef:
      name: basic
    version: v1.33.2
    controlPlane:
      replicas: 3
    workers:
      machineDeployments:
      - class: worker
        name: web
        replicas: 3
      - class: worker
        name: store
        replicas: 2
        version: v1.33.2
