apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: web, namespace: clusters}
spec:
  clusterName: shop
  replicas: ${N}
  management: {upgradeType: Replace}
  platform: {type: AWS, aws: {instanceType: m6i.large, subnet: {id: subnet-0123456789abcdef0}}}
  release: {image: quay.io/openshift-release-dev/ocp-release:4.18.5-x86_64}
