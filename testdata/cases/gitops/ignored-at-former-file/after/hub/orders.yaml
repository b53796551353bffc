apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: orders, namespace: flux-system}
spec:
  interval: 10m
  path: ./template
  prune: true
  sourceRef: {kind: GitRepository, name: fleet}
  postBuild:
    substitute:
      NAME: "orders"
      VERSION: "v1.33.2"
      TYPE: m6i.xlarge
