apiVersion: config.kubernetes.io/v1
kind: ResourceList
functionConfig:
  apiVersion: rollout-pin.dev/v1alpha1
  kind: RolloutPin
  metadata: {name: checks}
  spec: {emit: none, requireApproval: true}
items:
- apiVersion: hypershift.openshift.io/v1beta1
  kind: NodePool
  metadata: {name: web, namespace: clusters}
  spec:
    clusterName: shop
    replicas: 4
    management: {upgradeType: Replace}
    platform: {type: AWS, aws: {instanceType: m5.large, subnet: {id: subnet-1}}}
    release: {image: "quay.io/openshift-release-dev/ocp-release:4.18.5-x86_64"}
