apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: rollout-pin-preflight
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: rollout-pin-check
subjects:
- kind: ServiceAccount
  name: rollout-pin-preflight
  namespace: clusters
