apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: pools, namespace: argocd}
spec:
  project: default
  source:
    repoURL: https://git.example.com/platform.git
    targetRevision: main
    path: staging/pools
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  syncPolicy: {automated: {prune: true}}
