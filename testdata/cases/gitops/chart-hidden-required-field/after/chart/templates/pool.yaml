apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: {{ .Release.Name }}, namespace: farm}
spec:
  clusterName: orchard
  management: {upgradeType: Replace}
  release: {image: "registry.example.com/release:4.19.5-multi"}
  platform:
    type: AWS
    aws:
      instanceType: m6i.large
      {{- with .Values.subnet }}
      subnet: {{ toJson . }}
      {{- end }}
