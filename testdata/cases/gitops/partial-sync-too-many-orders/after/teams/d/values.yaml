apiVersion: v1
kind: ConfigMap
metadata:
  name: d
  namespace: meadow
  labels: {reconcile.fluxcd.io/watch: Enabled}
data: {values.yaml: "d: west"}
