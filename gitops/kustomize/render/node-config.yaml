apiVersion: v1
kind: ConfigMap
metadata:
  name: node-config
  namespace: clusters
  annotations:
    rollout-pin.dev/render-version: "3"
data:
  maxPods: "110"
