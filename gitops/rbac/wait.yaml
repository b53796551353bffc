# What `wait` reads beside the pools. Bind it together with explain-no-secrets.yaml or
# explain.yaml. This role is read-only.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: rollout-pin
  name: rollout-pin-wait
rules:
# The inputs whose edits reach a pool later.
- apiGroups: [cluster.x-k8s.io]
  resources: [clusterclasses]
  verbs: [get, list, watch]
- apiGroups: [bootstrap.cluster.x-k8s.io, controlplane.cluster.x-k8s.io, infrastructure.cluster.x-k8s.io, vmware.infrastructure.cluster.x-k8s.io]
  resources: ["*"]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get]
# Only for --filename, to tell a finished deletion from the wrong cluster.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get]
# For --revision, and to tell a rollback from a later push.
- apiGroups: [kustomize.toolkit.fluxcd.io]
  resources: [kustomizations]
  verbs: [list, watch]
- apiGroups: [helm.toolkit.fluxcd.io]
  resources: [helmreleases]
  verbs: [list, watch]
- apiGroups: [source.toolkit.fluxcd.io]
  resources: [gitrepositories, helmcharts, ocirepositories]
  verbs: [list, watch]
- apiGroups: [argoproj.io]
  resources: [applications]
  verbs: [list, watch]
