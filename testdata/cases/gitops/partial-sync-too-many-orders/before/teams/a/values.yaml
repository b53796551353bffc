apiVersion: v1
kind: ConfigMap
metadata:
  name: a
  namespace: meadow
  labels: {reconcile.fluxcd.io/watch: Enabled}
data: {values.yaml: "a: east"}
