apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: cl
  namespace: flux-system
spec:
  interval: 10m
  path: ./cl
  prune: true
  sourceRef:
    kind: GitRepository
    name: flux-system
  dependsOn: [{name: clusters}]
