apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: shop-web
  namespace: apps
  resourceVersion: "1"
  labels: {cluster.x-k8s.io/cluster-name: shop}
spec: {clusterName: shop, replicas: 2, template: {spec: {clusterName: shop, version: v1.33.1}}}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-web-a
  namespace: apps
  resourceVersion: "1"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  creationTimestamp: "2026-09-17T10:30:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, name: shop-web, controller: true}]
spec: {clusterName: shop}
status: {phase: Running, nodeRef: {name: worker-0}, nodeInfo: {kubeletVersion: v1.33.1}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-web-b
  namespace: apps
  resourceVersion: "1"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  creationTimestamp: "2026-09-17T10:30:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, name: shop-web, controller: true}]
spec: {clusterName: shop}
status: {phase: Running, nodeRef: {name: worker-1.example.com}, nodeInfo: {kubeletVersion: v1.33.1}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: pay-web
  namespace: apps
  resourceVersion: "1"
  labels: {cluster.x-k8s.io/cluster-name: pay}
spec: {clusterName: pay, replicas: 1, template: {spec: {clusterName: pay, version: v1.33.1}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: pay-web-a
  namespace: apps
  resourceVersion: "1"
  labels: {cluster.x-k8s.io/cluster-name: pay}
  creationTimestamp: "2026-09-17T10:30:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, name: pay-web, controller: true}]
spec: {clusterName: pay}
status: {phase: Running, nodeRef: {name: worker-0}, nodeInfo: {kubeletVersion: v1.33.1}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: batch-web
  namespace: apps
  resourceVersion: "1"
  labels: {cluster.x-k8s.io/cluster-name: batch}
spec: {clusterName: batch, replicas: 1, template: {spec: {clusterName: batch, version: v1.33.1}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1, nodeRefs: [{name: worker-9}]}
