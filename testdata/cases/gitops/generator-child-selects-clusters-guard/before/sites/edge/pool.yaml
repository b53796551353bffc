apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: edge-web
  namespace: clusters
spec:
  clusterName: edge
  replicas: 3
  management:
    upgradeType: Replace
  platform:
    type: Agent
  release:
    image: quay.io/openshift-release-dev/ocp-release:4.19.5-multi
