apiVersion: policy.open-cluster-management.io/v1
kind: Policy
metadata:
  name: pools
  namespace: policies
spec:
  remediationAction: enforce
  policy-templates:
  - objectDefinition:
      apiVersion: policy.open-cluster-management.io/v1
      kind: ConfigurationPolicy
      metadata:
        name: pools
      spec:
        object-templates:
        - complianceType: musthave
          objectDefinition:
            apiVersion: argoproj.io/v1alpha1
            kind: Application
            metadata:
              name: dns
              namespace: argocd
            status:
              health:
                status: Healthy
