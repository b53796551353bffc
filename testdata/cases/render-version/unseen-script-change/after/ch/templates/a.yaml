apiVersion: v1
kind: ConfigMap
metadata: {name: a}
data:
  a: "1"
{{- if .Values.gpu }}
  d: "535"
  s: {{ .Files.Get "scripts/gpu.sh" | quote }}
{{- end }}
