apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata:
  name: blueprints
  namespace: flux-system
spec:
  interval: 10m
  url: https://git.example.com/platform/blueprints.git
  ref:
    tag: v1.4.0
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: blueprints
  namespace: flux-system
spec:
  interval: 10m
  path: ./entry
  prune: true
  postBuild:
    substituteFrom:
    - kind: ConfigMap
      name: cluster-vars
  sourceRef:
    kind: GitRepository
    name: blueprints
