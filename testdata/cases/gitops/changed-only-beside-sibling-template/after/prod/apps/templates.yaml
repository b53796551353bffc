apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: templates, namespace: argocd}
spec:
  project: default
  source:
    repoURL: https://git.example.com/platform.git
    targetRevision: main
    path: prod/chart
    helm: {valuesObject: {workers: false}}
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  syncPolicy: {automated: {prune: true}}
