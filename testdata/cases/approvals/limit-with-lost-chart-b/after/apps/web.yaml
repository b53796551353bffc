apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  syncPolicy: {automated: {prune: true}}
  source:
    repoURL: https://charts.example.com
    chart: pools
    targetRevision: 1.0.0
    helm: {valuesObject: {version: v1.34.0, replicas: 30, owner: shop}}
