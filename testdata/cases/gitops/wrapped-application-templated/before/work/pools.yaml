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
              name: pools
              namespace: argocd
            spec:
              project: default
              destination:
                server: https://kubernetes.default.svc
                namespace: fleet
              source:
                repoURL: https://git.example.com/team/fleet.git
                path: charts/pools
                helm:
                  valuesObject:
                    version: '{{hub fromConfigMap "" "versions" "old" hub}}'
