apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
  namespace: fleet
spec:
  clusterName: shop
  replicas: 3
  release:
    image: registry.example.com/ocp-release:4.19.3-x86_64
  management:
    upgradeType: Replace
  platform:
    type: KubeVirt
