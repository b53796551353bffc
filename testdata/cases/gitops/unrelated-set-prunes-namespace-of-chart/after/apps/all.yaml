apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata:
  name: namespaces
  namespace: argocd
spec:
  generators:
  - clusters: {}
  template:
    metadata:
      name: '{{name}}-namespaces'
    spec:
      project: default
      source:
        repoURL: https://git.example.com/fleet
        path: namespaces
        targetRevision: main
      destination:
        server: '{{server}}'
        namespace: argocd
      syncPolicy:
        automated:
          prune: true
---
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
        repoURL: https://git.example.com/fleet
        path: pools/{{name}}
        targetRevision: main
      destination:
        server: '{{server}}'
        namespace: 'fleet'
      syncPolicy:
        automated:
          prune: true
