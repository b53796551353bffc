{{- if .Values.workers }}
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: Metal3MachineTemplate
metadata: {name: workers, namespace: fleet}
spec:
  template:
    spec:
      image: {url: "https://images.example.com/node.raw", checksum: "https://images.example.com/node.sha256"}
{{- end }}
