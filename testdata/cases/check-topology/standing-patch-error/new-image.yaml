apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: mill, namespace: plant}
spec:
  topology:
    classRef: {name: std}
    version: v1.33.2
    controlPlane: {replicas: 3}
    variables:
    - {name: image, value: b}
    workers:
      machineDeployments:
      - {class: worker, name: web, replicas: 4}
      - {class: worker, name: db, replicas: 2}
