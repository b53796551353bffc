apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: shop-web
  namespace: apps
  resourceVersion: "1"
  labels: {cluster.x-k8s.io/cluster-name: shop}
spec: {clusterName: shop, replicas: 7, template: {spec: {clusterName: shop, version: v1.33.1}}}
status: {replicas: 7, readyReplicas: 7, availableReplicas: 7}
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
status: {phase: Running, nodeRef: {name: node-a}, nodeInfo: {kubeletVersion: v1.33.1}}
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
status: {phase: Running, nodeRef: {name: node-b}, nodeInfo: {kubeletVersion: v1.32.1}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-web-c
  namespace: apps
  resourceVersion: "1"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  creationTimestamp: "2026-09-17T10:30:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, name: shop-web, controller: true}]
spec: {clusterName: shop}
status: {phase: Running, nodeRef: {name: node-c}, nodeInfo: {kubeletVersion: v1.32.1}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-web-d
  namespace: apps
  resourceVersion: "1"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  creationTimestamp: "2026-09-17T10:30:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, name: shop-web, controller: true}]
spec: {clusterName: shop}
status: {phase: Running, nodeRef: {name: node-d}, nodeInfo: {kubeletVersion: v1.32.1}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-web-e
  namespace: apps
  resourceVersion: "1"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  creationTimestamp: "2026-09-17T10:30:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, name: shop-web, controller: true}]
spec: {clusterName: shop}
status: {phase: Running, nodeRef: {name: node-e}, nodeInfo: {kubeletVersion: v1.32.1}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-web-y
  namespace: apps
  resourceVersion: "1"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  creationTimestamp: "2026-09-20T10:28:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, name: shop-web, controller: true}]
spec: {clusterName: shop}
status: {phase: Provisioning}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-web-z
  namespace: apps
  resourceVersion: "1"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  creationTimestamp: "2026-09-17T10:30:00Z"
  deletionTimestamp: "2026-09-20T09:48:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, name: shop-web, controller: true}]
spec: {clusterName: shop}
status: {phase: Deleting, conditions: [{type: Deleting, status: "True", reason: DrainingNode, lastTransitionTime: "2026-09-20T09:48:00Z", message: "cannot evict pod shop/cart-0: violates PodDisruptionBudget cart"}], nodeRef: {name: node-z}, nodeInfo: {kubeletVersion: v1.32.1}}
