apiVersion: v1
kind: Secret
metadata:
  name: mirror
  namespace: fleet
stringData:
  config: x
