{{ if ne .Values.region "us" }}
apiVersion: v1
kind: Namespace
metadata:
  name: {{ printf "%s-%s" .Values.prefix "east" }}
{{ end }}
