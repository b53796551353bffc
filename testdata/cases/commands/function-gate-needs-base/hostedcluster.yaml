apiVersion: config.kubernetes.io/v1
kind: ResourceList
functionConfig:
  apiVersion: rollout-pin.dev/v1alpha1
  kind: RolloutPin
  metadata: {name: checks}
  spec: {emit: none, requireApproval: true}
items:
- apiVersion: hypershift.openshift.io/v1beta1
  kind: HostedCluster
  metadata: {name: shop, namespace: clusters}
  spec:
    release: {image: "quay.io/openshift-release-dev/ocp-release:4.18.5-x86_64"}
    sshKey: {name: new-key}
