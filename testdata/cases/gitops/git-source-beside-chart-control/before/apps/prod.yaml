apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: prod, namespace: argocd}
spec:
  source: {repoURL: "https://git.example.com/fleet", path: prod}
  destination: {server: "https://kubernetes.default.svc", namespace: prod}
  syncPolicy: {automated: {prune: true}}
