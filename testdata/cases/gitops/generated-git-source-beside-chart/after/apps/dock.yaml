apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: dock, namespace: argocd}
spec:
  goTemplate: true
  generators: [{clusters: {}}]
  template:
    metadata: {name: "{{.name}}-dock"}
    spec:
      sources: [{repoURL: "https://charts.example.com", chart: agent, targetRevision: 1.0.0}, {repoURL: "https://git.example.com/team", path: releases, targetRevision: v1}]
      destination: {server: "{{.server}}", namespace: 'prod'}
      syncPolicy: {automated: {prune: true}}
