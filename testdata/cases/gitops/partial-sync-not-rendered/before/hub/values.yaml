apiVersion: v1
kind: ConfigMap
metadata:
  name: shared
  namespace: meadow
  labels: {reconcile.fluxcd.io/watch: Enabled}
data: {values.yaml: "kube: {version: v1.34.1}"}
