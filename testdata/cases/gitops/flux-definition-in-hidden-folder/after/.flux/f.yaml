apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: k, namespace: flux-system}
spec: {path: ./p, prune: true, interval: 1m, sourceRef: {kind: GitRepository, name: flux-system}, postBuild: {substitute: {v: v1.33.0}}}
