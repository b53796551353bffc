apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: namespaces, namespace: argocd}
spec:
  project: default
  source: {repoURL: https://git.example.com/platform/fleet.git, targetRevision: main, path: namespaces}
  destination: {server: https://kubernetes.default.svc, namespace: default}
  syncPolicy: {automated: {prune: true}}
