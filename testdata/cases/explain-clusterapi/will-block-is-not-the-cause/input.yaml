apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: md-0, namespace: default, resourceVersion: "1"}
spec:
  clusterName: shop
  replicas: 2
  selector: {}
  template: {spec: {clusterName: shop, version: v1.33.1}}
status: {replicas: 2, availableReplicas: 2, conditions: []}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: md-0-a
  namespace: default
  creationTimestamp: "2026-03-01T08:00:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: md-0, controller: true}]
spec: {clusterName: shop, replicas: 2, selector: {}, template: {spec: {clusterName: shop, version: v1.33.1}}}
status: {replicas: 2, availableReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: md-0-a-0
  namespace: default
  creationTimestamp: "2026-03-02T08:00:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: md-0-a, controller: true}]
spec: {clusterName: shop, version: v1.33.1}
status:
  nodeRef: {name: node-0}
  conditions:
  - {type: HealthCheckSucceeded, status: "False", message: the node reports KernelDeadlock, lastTransitionTime: "2026-09-20T06:00:00Z"}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: md-0-a-1
  annotations: {cluster.x-k8s.io/paused: ""}
  namespace: default
  creationTimestamp: "2026-03-02T08:00:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: md-0-a, controller: true}]
spec: {clusterName: shop, version: v1.33.1}
status:
  nodeRef: {name: node-1}
  conditions:
  - {type: HealthCheckSucceeded, status: "True", lastTransitionTime: "2026-09-20T06:00:00Z"}
