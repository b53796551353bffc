apiVersion: v1
kind: ConfigMap
metadata: {name: flux-values, namespace: flux-system}
data:
  values.yaml: |
    instance: {distribution: {version: 2.9.x}}
