apiVersion: v1
kind: Namespace
metadata:
  name: shop
  creationTimestamp: null
spec: {}
status: {}
