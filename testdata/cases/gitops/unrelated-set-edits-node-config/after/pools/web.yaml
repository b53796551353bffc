apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: web, namespace: fleet}
spec:
  clusterName: shop
  replicas: 3
  config: [{name: kubelet}]
  management: {upgradeType: Replace}
  platform: {type: KubeVirt}
  release: {image: "registry.example.com/ocp-release:4.18.0-multi"}
