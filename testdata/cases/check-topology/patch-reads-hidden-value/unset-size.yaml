apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: shop
  namespace: prod
spec:
  topology:
    classRef:
      name: basic
    controlPlane:
      replicas: 3
    variables:
    - name: keyName
      value: ops
    version: v1.33.2
    workers:
      machineDeployments:
      - class: worker
        name: web
        replicas: ${WORKERS}
