# For --workload CLUSTER=context:NAME. Bind it in the WORKLOAD cluster, with a ClusterRoleBinding.
# It is read-only, and allows no eviction and no Secret. Its holder can read whole Pods,
# including what their specs set in the environment.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: rollout-pin
  name: rollout-pin-workload
rules:
- apiGroups: [""]
  resources: [nodes, namespaces, pods, persistentvolumes, persistentvolumeclaims]
  verbs: [list]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list]
- apiGroups: [apps]
  resources: [daemonsets]
  verbs: [list]
# Optional: explain quotes the Warning Events of Nodes, pods and their controllers.
- apiGroups: [""]
  resources: [events]
  verbs: [list]
