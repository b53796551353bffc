apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: dock-w, namespace: hosted}
spec:
  clusterName: dock
  replicas: 3
  release: {image: 'quay.io/openshift-release-dev/ocp-release:4.20.1-multi'}
  management: {upgradeType: Replace}
  platform:
    type: Agent
    agent:
      agentLabelSelector:
        matchLabels: {role: a}
