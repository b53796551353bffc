apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: web, namespace: hosted}
spec:
  clusterName: harbour
  replicas: 5
  release: {image: "registry.example.com/ocp-release:4.21.6-multi"}
  management: {upgradeType: Replace}
  platform: {type: Agent}
