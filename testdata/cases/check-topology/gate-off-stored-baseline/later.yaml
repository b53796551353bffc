apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: ml
  namespace: fleet
spec:
  topology:
    classRef:
      name: std
    controlPlane:
      replicas: 3
    version: v1.33.2
    workers:
      machineDeployments:
      - class: worker
        name: inference
        replicas: 5
      - class: worker
        name: tuning
        version: v1.32.0
        replicas: 2
      - class: worker
        name: training
        version: v1.32.0
        replicas: 3
