apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  source:
    repoURL: https://git.example.com/fleet.git
    path: charts/pools
    helm:
      valuesObject: {}
