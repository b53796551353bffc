apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: lab, namespace: default}
spec:
  topology:
    classRef: {name: standard}
    version: v1.36.2
    controlPlane: {replicas: 3}
