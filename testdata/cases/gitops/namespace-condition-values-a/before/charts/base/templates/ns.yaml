{{ if ne .Values.region .Values.excluded }}
apiVersion: v1
kind: Namespace
metadata:
  name: east
{{ end }}
