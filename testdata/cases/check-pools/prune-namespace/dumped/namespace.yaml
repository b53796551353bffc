apiVersion: v1
kind: Namespace
metadata:
  name: shop
  resourceVersion: '7'
status:
  phase: Active
