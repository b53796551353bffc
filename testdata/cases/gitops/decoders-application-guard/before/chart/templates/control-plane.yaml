apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: mill, namespace: shop}
spec:
  replicas: {{ .Values.replicas }}
  version: {{ .Values.version }}
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: mill}
  kubeadmConfigSpec:
    files:
    - path: /etc/motd
      content: {{ .Values.motd | quote }}
