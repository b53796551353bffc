apiVersion: v1
kind: ConfigMap
metadata:
  name: e
  namespace: meadow
  labels: {reconcile.fluxcd.io/watch: Enabled}
data: {values.yaml: "e: west"}
