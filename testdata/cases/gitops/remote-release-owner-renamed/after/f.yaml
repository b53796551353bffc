apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: b, namespace: flux-system}
spec: {path: ./p, prune: true, interval: 1m, sourceRef: {kind: GitRepository, name: flux-system}}
