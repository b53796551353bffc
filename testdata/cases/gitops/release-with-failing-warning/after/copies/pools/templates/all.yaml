apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: east
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: east}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: east
spec:
  replicas: 3
  version: {{ .Values.version }}
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: HCloudMachineTemplate, name: east-cp}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HCloudMachineTemplate
metadata:
  name: east-cp
spec:
  template:
    spec:
      type: cx33
      imageName: base
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HCloudMachineTemplate
metadata:
  name: east-{{ .Values.type }}
spec:
  template:
    spec:
      type: {{ .Values.type }}
      imageName: base
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: east-web
spec:
  clusterName: east
  replicas: {{ .Values.size }}
  {{- if eq .Values.version "v1.35.1" }}
  replicaz: 3
  {{- end }}
  selector: {matchLabels: {}}
  template:
    spec:
      clusterName: east
      version: {{ .Values.version }}
      bootstrap: {dataSecretName: boot}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: HCloudMachineTemplate, name: east-{{ .Values.type }}}
