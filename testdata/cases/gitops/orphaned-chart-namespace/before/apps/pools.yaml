apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: pools, namespace: argocd}
spec:
  source: {repoURL: "https://charts.example.com", chart: agent, targetRevision: 1.0.0, helm: {valuesObject: {kubernetesVersion: v1.33.1}}}
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  syncPolicy: {automated: {prune: true}}
