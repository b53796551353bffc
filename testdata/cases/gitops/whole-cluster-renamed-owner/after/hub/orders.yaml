apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: orders-2, namespace: flux-system}
spec:
  interval: 10m
  path: ./orders
  prune: true
  sourceRef: {kind: GitRepository, name: fleet}
