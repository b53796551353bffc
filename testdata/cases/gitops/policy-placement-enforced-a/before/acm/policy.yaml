apiVersion: policy.open-cluster-management.io/v1
kind: Policy
metadata: {name: hub, namespace: policies}
spec:
  disabled: false
  remediationAction: inform
  policy-templates:
  - objectDefinition:
      apiVersion: policy.open-cluster-management.io/v1
      kind: ConfigurationPolicy
      metadata: {name: hub}
      spec:
        object-templates:
        - complianceType: mustonlyhave
          objectDefinition:
            apiVersion: cluster.open-cluster-management.io/v1beta1
            kind: Placement
            metadata: {name: hubs, namespace: argocd}
            spec: {clusterSets: [eu, us]}
        - complianceType: musthave
          objectDefinition:
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: banner, namespace: web}
            data: {text: hello}
