apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata:
  name: pools
  namespace: argocd
spec:
  generators:
  - clusters: {}
  template:
    metadata:
      name: '{{name}}-pools'
    spec:
      project: default
      source:
        repoURL: https://git.example.com/platform/fleet.git
        targetRevision: main
        path: 'charts/pools'
      destination:
        server: 'https://kubernetes.default.svc'
        namespace: fleet
      syncPolicy:
        automated:
          prune: true
