apiVersion: v1
kind: ConfigMap
metadata: {name: perf, namespace: clusters}
data:
  tuning: |
    apiVersion: performance.openshift.io/v2
    kind: PerformanceProfile
    metadata: {name: perf}
    spec:
      cpu: {isolated: 2-7, reserved: 0-1}
      nodeSelector: {node-role.kubernetes.io/worker: ""}
