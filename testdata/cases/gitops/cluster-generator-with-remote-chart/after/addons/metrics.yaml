apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: metrics, namespace: argocd}
spec:
  generators:
  - clusters: {}
  template:
    metadata: {name: "metrics-{{name}}"}
    spec:
      project: default
      destination: {server: "{{server}}", namespace: metrics}
      source: {repoURL: "https://charts.example.com", chart: metrics, targetRevision: 1.1.0}
