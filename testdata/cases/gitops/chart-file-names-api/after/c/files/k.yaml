rules:
{{ if .Values.x }}
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Cluster
  port: 2
{{ end }}
