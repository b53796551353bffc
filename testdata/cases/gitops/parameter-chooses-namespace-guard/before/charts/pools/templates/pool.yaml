{{ if .Values.tier }}
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: {{ .Release.Name }}-web
  namespace: {{ .Release.Namespace }}
spec:
  clusterName: {{ .Release.Name }}
  replicas: 6
  selector: {}
  template:
    spec:
      clusterName: {{ .Release.Name }}
      version: {{ .Values.release }}
      bootstrap:
        dataSecretName: bootstrap
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: {{ .Release.Name }}-{{ .Values.tier }}
{{ end }}
