apiVersion: v1
kind: ConfigMap
metadata:
  name: c
  namespace: meadow
  labels: {reconcile.fluxcd.io/watch: Enabled}
data: {values.yaml: "c: east"}
