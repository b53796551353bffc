apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
spec:
  clusterName: demo
  release:
    image: quay.io/openshift-release-dev/ocp-release:4.14.9-x86_64
  management:
    upgradeType: Replace
  platform:
    type: Agent
