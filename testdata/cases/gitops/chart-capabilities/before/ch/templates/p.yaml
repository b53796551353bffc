{{ if .Capabilities.APIVersions.Has "cluster.x-k8s.io/v1beta2" }}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {namespace: prod, name: w}
spec:
  clusterName: c
  replicas: 2
  template:
    spec:
      clusterName: c
      version: {{ .Values.v }}
      bootstrap: {dataSecretName: w}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: w}
{{ end }}
