# Reads what the rules read, in all namespaces, and writes nothing. The ClusterRole
# rollout-pin-check is gitops/rbac/check.yaml.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: rollout-pin-preflight
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/sync-wave: "-2"
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: rollout-pin-check
subjects:
- kind: ServiceAccount
  name: rollout-pin-preflight
  namespace: clusters
