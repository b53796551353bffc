apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
  namespace: clusters
spec:
  clusterName: shop
  replicas: 3
  release:
    image: registry.example.com/ocp-release:4.18.5-x86_64
  management:
    upgradeType: Replace
  platform:
    type: AWS
    aws:
      instanceType: m6i.large
      instanceProfile: lavender
