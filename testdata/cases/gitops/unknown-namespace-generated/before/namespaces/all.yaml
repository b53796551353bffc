---
apiVersion: v1
kind: Namespace
metadata:
  name: east
---
apiVersion: v1
kind: Namespace
metadata:
  name: other
