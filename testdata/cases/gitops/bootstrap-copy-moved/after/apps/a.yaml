apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: a
  namespace: argocd
  finalizers: [resources-finalizer.argocd.argoproj.io]
spec:
  project: default
  source: {repoURL: "https://git.example.com/team/fleet.git", targetRevision: main, path: p}
  destination: {server: "https://kubernetes.default.svc"}
  syncPolicy: {automated: {prune: true}}
