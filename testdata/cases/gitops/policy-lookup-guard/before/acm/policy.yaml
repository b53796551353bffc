apiVersion: policy.open-cluster-management.io/v1
kind: Policy
metadata: {name: inventory, namespace: policies}
spec:
  disabled: false
  remediationAction: enforce
  policy-templates:
  - objectDefinition:
      apiVersion: policy.open-cluster-management.io/v1
      kind: ConfigurationPolicy
      metadata: {name: inventory}
      spec:
        object-templates-raw: |
          {{ range (lookup "cluster.open-cluster-management.io/v1" "ManagedCluster" "" "").items }}
          - complianceType: musthave
            objectDefinition:
              apiVersion: v1
              kind: ConfigMap
              metadata: {name: banner, namespace: "{{ .metadata.name }}"}
              data: {text: hello}
          {{ end }}
