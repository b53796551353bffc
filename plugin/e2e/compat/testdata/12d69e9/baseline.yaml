apiVersion: rollout-pin.dev/v1alpha1
entries:
- fingerprint: 653d3327e0f1525651561a9dc7abbb16
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: c1
    namespace: default
  rule: topology/defined-twice
kind: Baseline
