apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: batch, namespace: clusters}
spec:
  clusterName: shop
  replicas: 0
  management: {upgradeType: Replace}
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.19.3-multi"}
  platform:
    type: AWS
    aws: {instanceType: m5.large, subnet: {id: subnet-0123456789abcdef0}}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: web, namespace: clusters}
spec:
  clusterName: shop
  replicas: 3
  management: {upgradeType: Replace}
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.19.3-multi"}
  platform:
    type: AWS
    aws: {instanceType: m6i.large, subnet: {id: subnet-0123456789abcdef0}}
