apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
spec:
  clusterName: {{ .Release.Name }}
  replicas: 3
  config:
  - name: {{ .Release.Name }}-kubelet
  management: {upgradeType: Replace}
  platform: {type: None}
  release: {image: quay.io/openshift-release-dev/ocp-release:4.19.3-multi}
