apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: rollout-pin-exporter
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: rollout-pin-exporter
  endpoints:
  - {port: metrics, path: /metrics, interval: 30s}
