apiVersion: v1
kind: ConfigMap
metadata:
  name: boot
  namespace: shop
  annotations:
    rollout-pin.dev/render-version: "1"
data:
  maxPods: "110"
