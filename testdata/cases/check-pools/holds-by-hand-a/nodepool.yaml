apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: clusters}
spec:
  clusterName: demo
  management: {upgradeType: Replace}
  platform: {type: KubeVirt}
  release: {image: 'quay.io/openshift-release-dev/ocp-release:4.18.5-x86_64'}
  replicas: 2
