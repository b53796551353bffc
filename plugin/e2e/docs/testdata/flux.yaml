# The objects of Flux. The page puts the artifact into the home folder.
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system, resourceVersion: "1"}
spec: {url: https://git.example.com/fleet}
status:
  artifact:
    url: ${HOME_URL}/artifact.tar.gz
    digest: sha256:${DIGEST}
    revision: main@sha1:3f2a91c5d8e07b6a4c1f9e2d3b5a7c8e0f1d2b4a
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: clusters, namespace: flux-system, resourceVersion: "1"}
spec:
  path: ./clusters
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
  dependsOn: [{name: clusters-preflight}]
---
apiVersion: v1
kind: Namespace
metadata: {name: flux-system, resourceVersion: "1"}
