apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: namespaces, namespace: argocd}
spec:
  source: {repoURL: "https://git.example.com/fleet", path: namespaces}
  destination: {server: "https://kubernetes.default.svc", namespace: argocd}
  syncPolicy: {automated: {prune: true}}
