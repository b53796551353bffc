apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: templates, namespace: argocd}
spec:
  project: default
  source:
    repoURL: https://git.example.com/platform.git
    targetRevision: main
    path: staging/chart
    helm: {valuesObject: {workers: true}}
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  syncPolicy: {automated: {prune: true}}
