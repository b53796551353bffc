apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: root, namespace: argocd}
spec:
  project: default
  source:
    repoURL: https://git.example.com/platform.git
    targetRevision: main
    path: prod/apps
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  syncPolicy: {automated: {prune: true}}
