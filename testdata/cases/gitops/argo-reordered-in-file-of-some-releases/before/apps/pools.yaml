apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: pools, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: shop}
  syncPolicy: {automated: {prune: true}}
  source:
    repoURL: https://git.example.com/platform/fleet.git
    targetRevision: main
    path: pools
    directory: {recurse: true, include: "{pool-*,cluster}.yaml"}
