apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: pools
  namespace: argocd
  finalizers: [resources-finalizer.argocd.argoproj.io]
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  syncPolicy:
    automated: {prune: true}
  source:
    repoURL: https://git.example.com/platform/fleet.git
    targetRevision: main
    path: pools
    directory: {"recurse": true, "exclude": "{*_old,values}.yaml"}
