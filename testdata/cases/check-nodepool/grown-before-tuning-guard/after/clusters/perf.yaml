apiVersion: v1
kind: ConfigMap
metadata: {name: perf, namespace: clusters}
data:
  tuning: |
    apiVersion: performance.openshift.io/v2
    kind: PerformanceProfile
    metadata: {name: perf}
    spec:
      cpu: {isolated: 4-7, reserved: 0-3}
      nodeSelector: {node-role.kubernetes.io/worker: ""}
