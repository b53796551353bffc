apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: shop, namespace: apps, resourceVersion: "40"}
spec: {}
status:
  phase: Provisioning
  conditions:
  - {type: Ready, status: "False", reason: WaitingForControlPlane, severity: Info, lastTransitionTime: "2026-09-20T10:00:00Z"}
