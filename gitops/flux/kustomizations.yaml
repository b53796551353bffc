# Your own Kustomization, gated by the preflight in rollout-pin/clusters.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: clusters
  namespace: flux-system
spec:
  interval: 10m
  path: ./clusters
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
  # Without this field, removing the Kustomization deletes its clusters before the preflight can run.
  # It needs kustomize-controller v1.5.0 or later.
  deletionPolicy: Orphan
  # Flux applies a revision after the preflight has passed on that revision.
  dependsOn:
  - name: clusters-preflight
