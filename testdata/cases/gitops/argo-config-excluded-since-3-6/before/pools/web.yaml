apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: web, namespace: fleet}
spec:
  clusterName: shop
  replicas: 3
  management: {upgradeType: Replace}
  platform: {type: AWS, aws: {instanceType: m5.large}}
  release: {image: "registry.example.com/ocp-release:4.18.1-multi"}
  config: [{name: kubelet}]
