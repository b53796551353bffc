# Permissions for `check --server-dry-run`, in addition to check.yaml.
# RBAC cannot grant a dry run alone: this role also permits real writes. Bind it to a
# service account named rollout-pin-dry-run, which the policy below limits to dry runs:
#
#   kubectl apply -f gitops/rbac/check.yaml -f gitops/rbac/dry-run.yaml
#   kubectl create serviceaccount rollout-pin-dry-run -n ci
#   for role in rollout-pin-check rollout-pin-dry-run; do
#     kubectl create clusterrolebinding ci-$role --clusterrole $role --serviceaccount ci:rollout-pin-dry-run
#   done
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rollout-pin-dry-run
  labels:
    app.kubernetes.io/name: rollout-pin
rules:
- apiGroups:
  - cluster.x-k8s.io
  - bootstrap.cluster.x-k8s.io
  - controlplane.cluster.x-k8s.io
  - infrastructure.cluster.x-k8s.io
  resources: ["*"]
  verbs: [get, create, patch]
- apiGroups: [hypershift.openshift.io]
  resources: [hostedclusters, nodepools]
  verbs: [get, create, patch]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: rollout-pin-dry-run
  labels:
    app.kubernetes.io/name: rollout-pin
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups:
      - cluster.x-k8s.io
      - bootstrap.cluster.x-k8s.io
      - controlplane.cluster.x-k8s.io
      - infrastructure.cluster.x-k8s.io
      - hypershift.openshift.io
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: ["*/*"]
  matchConditions:
  - name: dry-run-account
    expression: has(request.userInfo.username) && request.userInfo.username.endsWith(':rollout-pin-dry-run')
  validations:
  - expression: request.dryRun
    message: this account may only send dry runs
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: rollout-pin-dry-run
  labels:
    app.kubernetes.io/name: rollout-pin
spec:
  policyName: rollout-pin-dry-run
  validationActions: [Deny]
