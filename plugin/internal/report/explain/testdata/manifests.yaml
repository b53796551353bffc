apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: edge, namespace: fleet}
spec:
  sshKey: {name: edge-ssh}
  pullSecret: {name: pull}
  platform: {type: AWS}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: fleet}
spec:
  clusterName: edge
  autoScaling: {min: 2, max: 8}
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.20.8-x86_64"}
  management: {upgradeType: Replace}
  config: [{name: chrony}]
  platform: {type: AWS, aws: {instanceType: m5.large}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: shop-web, namespace: fleet}
spec:
  clusterName: shop
  replicas: 3
  template:
    spec: {clusterName: shop, version: v1.33.1}
