apiVersion: v1
kind: ConfigMap
metadata:
  name: b
  namespace: meadow
  labels: {reconcile.fluxcd.io/watch: Enabled}
data: {values.yaml: "b: east"}
