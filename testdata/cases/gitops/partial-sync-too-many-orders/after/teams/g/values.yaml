apiVersion: v1
kind: ConfigMap
metadata:
  name: g
  namespace: meadow
  labels: {reconcile.fluxcd.io/watch: Enabled}
data: {values.yaml: "g: west"}
