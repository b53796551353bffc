apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: prod, resourceVersion: "1"}
status: {phase: Provisioned}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata: {name: web, namespace: prod, resourceVersion: "2"}
spec: {clusterName: shop, replicas: 1}
status: {replicas: 1}
