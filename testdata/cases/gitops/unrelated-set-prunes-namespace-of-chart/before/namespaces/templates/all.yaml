---
apiVersion: v1
kind: Namespace
metadata:
  name: fleet
---
apiVersion: v1
kind: Namespace
metadata:
  name: other
