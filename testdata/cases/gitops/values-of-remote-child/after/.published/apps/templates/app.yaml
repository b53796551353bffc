apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: pools
  namespace: argocd
spec:
  project: default
  destination:
    server: https://kubernetes.default.svc
    namespace: fleet
  source:
    repoURL: https://git.example.com/team/fleet.git
    path: charts/pools
    helm:
      valueFiles: [/settings/pools.yaml]
