apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: web, namespace: fleet}
spec:
  clusterName: shop
  autoScaling: {min: 2, max: {{ .Values.replicas }} }
  management: {upgradeType: Replace}
  platform: {type: None}
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.19.{{ len .Values.version }}-multi"}
