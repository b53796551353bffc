apiVersion: apps.cozystack.io/v1alpha1
kind: Kubernetes
metadata:
  name: shop
  namespace: fleet
spec:
  nodeGroups:
    web:
      gpu: "false"
