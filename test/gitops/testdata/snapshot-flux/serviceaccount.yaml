apiVersion: v1
kind: ServiceAccount
metadata:
  name: rollout-pin-preflight
automountServiceAccountToken: false
