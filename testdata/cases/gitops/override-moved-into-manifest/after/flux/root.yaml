---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: pools, namespace: f}
spec: {interval: 1m, path: ./pools, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
