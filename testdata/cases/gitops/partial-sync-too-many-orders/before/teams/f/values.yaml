apiVersion: v1
kind: ConfigMap
metadata:
  name: f
  namespace: meadow
  labels: {reconcile.fluxcd.io/watch: Enabled}
data: {values.yaml: "f: east"}
