apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
  resourceVersion: "7"
  namespace: clusters
spec:
  clusterName: demo
  release:
    image: quay.io/openshift-release-dev/ocp-release:4.18.5-x86_64
  management:
    upgradeType: Replace
  replicas: 2
status:
  replicas: 2
  version: 4.18.5
  conditions:
  - {type: UpdatingConfig, status: "True"}
