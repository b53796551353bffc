apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: k, namespace: flux-system}
spec: {path: ./p, prune: true, interval: 1m, sourceRef: {kind: GitRepository, name: flux-system}, postBuild: {substituteFrom: [{kind: Secret, name: v}]}}
---
apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata: {name: v, namespace: flux-system}
spec: {encryptedData: {v: AgB}}
