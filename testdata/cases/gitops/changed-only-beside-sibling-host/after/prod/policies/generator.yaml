apiVersion: policy.open-cluster-management.io/v1
kind: PolicyGenerator
metadata: {name: hub}
policyDefaults:
  namespace: policies
  remediationAction: enforce
  placement: {labelSelector: {matchLabels: {local-cluster: "true"}}}
policies:
- name: hub
  manifests:
  - path: in/host.yaml
    patches:
    - spec: {online: false}
