apiVersion: v1
kind: ConfigMap
metadata:
  name: boot
  namespace: shop
  annotations:
    rollout-pin.dev/render-version: "1"
    rollout-pin.dev/ignore.render.missing-bump: a sandbox
data:
  maxPods: "250"
