apiVersion: v1
kind: Service
metadata:
  name: rollout-pin-exporter
  labels:
    app.kubernetes.io/name: rollout-pin-exporter
  annotations:
    prometheus.io/scrape: "true"
    prometheus.io/port: "9464"
spec:
  selector:
    app.kubernetes.io/name: rollout-pin-exporter
  ports:
  - {name: metrics, port: 9464, targetPort: metrics}
