apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: clusters}
spec:
  clusterName: demo
  release: {image: "example.com/ocp:4.18.6"}
  management: {upgradeType: Replace}
  platform: {type: Azure}
  config: [{name: base}]
