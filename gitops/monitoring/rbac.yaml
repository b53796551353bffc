apiVersion: v1
kind: ServiceAccount
metadata:
  name: rollout-pin-exporter
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: rollout-pin-exporter
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: rollout-pin-explain-no-secrets
subjects:
- kind: ServiceAccount
  name: rollout-pin-exporter
