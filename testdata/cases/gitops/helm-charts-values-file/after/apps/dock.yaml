apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: dock, namespace: argocd}
spec:
  source: {repoURL: "https://git.example.com/fleet", path: dock}
  destination: {server: "https://kubernetes.default.svc", namespace: prod}
  syncPolicy: {automated: {prune: true}}
