apiVersion: apps.cozystack.io/v1alpha1
kind: Kubernetes
metadata:
  name: shop
  namespace: fleet
spec:
  nodeGroups:
    md0: null
    web:
      gpu: false
