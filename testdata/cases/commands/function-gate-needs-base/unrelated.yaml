apiVersion: config.kubernetes.io/v1
kind: ResourceList
functionConfig:
  apiVersion: rollout-pin.dev/v1alpha1
  kind: RolloutPin
  metadata: {name: checks}
  spec: {emit: none, requireApproval: true}
items:
- {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}}
