---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: np, namespace: f}
spec:
  clusterName: hc
  replicas: 5
  release: {image: "quay.io/r:4.20.1-multi"}
  management: {upgradeType: Replace}
  config: [{name: mc}]
  platform: {type: KubeVirt, kubevirt: {compute: {cores: 2}}}
