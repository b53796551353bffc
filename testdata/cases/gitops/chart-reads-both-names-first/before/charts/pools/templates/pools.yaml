{{- range $name, $pool := (or .Values.groups .Values.pools) }}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: dock-{{ $name }}
spec:
  clusterName: dock
  replicas: {{ $pool.replicas }}
  template:
    spec:
      clusterName: dock
      version: {{ $.Values.kube.version }}
      failureDomain: "{{ $.Values.zone }}"
      bootstrap: {dataSecretName: dock-join}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: dock-large}
{{- end }}
