---
apiVersion: v1
kind: Namespace
metadata:
  name: hub
---
apiVersion: v1
kind: Namespace
metadata:
  name: other
