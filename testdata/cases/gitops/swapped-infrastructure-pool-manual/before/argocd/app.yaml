apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: harbour, namespace: argocd}
spec:
  project: default
  source: {repoURL: "https://git.example.com/team/fleet.git", targetRevision: main, path: clusters}
  destination: {server: "https://kubernetes.default.svc", namespace: prod}
