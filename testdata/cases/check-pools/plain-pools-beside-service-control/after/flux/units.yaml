apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: providers, namespace: flux-system}
spec:
  interval: 10m
  path: ./providers
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: pools, namespace: flux-system}
spec:
  interval: 10m
  path: ./pools
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: lab, namespace: flux-system}
spec:
  interval: 10m
  path: ./lab
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
