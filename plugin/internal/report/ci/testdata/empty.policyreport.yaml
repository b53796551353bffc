---
apiVersion: wgpolicyk8s.io/v1alpha2
kind: ClusterPolicyReport
metadata:
  labels:
    app.kubernetes.io/managed-by: rollout-pin
    rollout-pin.dev/report: check
  name: rollout-pin-check
results: []
summary:
  error: 0
  fail: 0
  pass: 0
  skip: 0
  warn: 0
