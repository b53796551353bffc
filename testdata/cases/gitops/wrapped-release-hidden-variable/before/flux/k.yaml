apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata:
  name: fleet
  namespace: fleet
spec:
  url: https://git.example.com/team/fleet.git
  ref:
    branch: main
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: w
  namespace: fleet
spec:
  interval: 10m
  path: ./w
  prune: true
  sourceRef:
    kind: GitRepository
    name: fleet
  postBuild:
    substituteFrom:
    - {kind: Secret, name: vars}
