---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: topo, namespace: f}
spec:
  topology:
    class: std
    version: v1.32.1
    controlPlane: {replicas: 3}
    workers: {machineDeployments: [{name: a, class: w, replicas: 5}]}
