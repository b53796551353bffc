apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: c, namespace: t}
spec: {path: ./q, prune: true, interval: 1m, sourceRef: {kind: GitRepository, name: flux-system}}
