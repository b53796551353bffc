apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: clusters
  namespace: flux-system
spec:
  interval: 10m
  path: ./pools
  prune: true
  sourceRef:
    kind: GitRepository
    name: flux-system
