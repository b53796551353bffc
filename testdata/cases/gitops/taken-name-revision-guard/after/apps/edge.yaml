apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: edge-web, namespace: argocd}
spec:
  project: default
  source: {repoURL: https://git.example.com/platform/fleet.git, targetRevision: main, path: web}
  destination: {server: https://kubernetes.default.svc, namespace: web}
  syncPolicy: {automated: {prune: true}}
