# Makes a sync fail: the spec of a pool with the label frozen cannot change.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: freeze}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [cluster.x-k8s.io], apiVersions: ["*"], resources: [machinedeployments], operations: [UPDATE]}
  validations:
  - expression: "!oldObject.metadata.?labels.?frozen.hasValue() || object.spec == oldObject.spec"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: freeze}
spec: {policyName: freeze, validationActions: [Deny]}
