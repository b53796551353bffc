apiVersion: v1
kind: ConfigMap
metadata: {name: motd, namespace: flux-system}
data:
  motd: |
    hello