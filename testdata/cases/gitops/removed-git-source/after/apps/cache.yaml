apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: cache, namespace: flux-system}
spec:
  path: ./deploy/cache
  prune: true
  sourceRef: {kind: GitRepository, name: databases}
