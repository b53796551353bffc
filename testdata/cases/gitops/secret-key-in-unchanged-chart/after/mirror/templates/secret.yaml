apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
stringData:
  hosts: x
