apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  syncPolicy: {automated: {prune: true}}
  source:
    repoURL: https://git.example.com/fleet.git
    path: charts/pools
    helm: {valuesObject: {version: v1.33.2, replicas: 30, owner: shop}}
