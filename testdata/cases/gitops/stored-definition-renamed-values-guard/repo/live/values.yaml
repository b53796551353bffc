apiVersion: v1
kind: ConfigMap
metadata: {name: values-b, namespace: fleet}
data:
  values.yaml: "size: large"
