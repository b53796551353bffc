apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: shop-web
  namespace: clusters
spec:
  clusterName: shop
  replicas: 4
  release:
    image: quay.io/openshift-release-dev/ocp-release:4.19.5-multi
  management:
    upgradeType: InPlace
  platform:
    type: Agent
    agent:
      agentLabelSelector:
        matchLabels:
          pool: web
