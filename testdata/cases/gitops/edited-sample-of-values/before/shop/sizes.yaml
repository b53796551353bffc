apiVersion: v1
kind: ConfigMap
metadata: {name: sizes, namespace: clusters}
data:
  values.yaml: |
    config: tuning
    note: a
