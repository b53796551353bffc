apiVersion: v1
kind: ConfigMap
metadata: {name: banner, namespace: web}
data:
  text: {{ .Values.banner }}
