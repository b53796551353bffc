apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: c1, namespace: default}
spec:
  topology:
    classRef: {name: general}
    version: v1.32.1
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: c1, namespace: default}
spec:
  topology:
    classRef: {name: general}
    version: v1.32.2
