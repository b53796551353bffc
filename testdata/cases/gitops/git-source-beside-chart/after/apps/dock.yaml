apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: dock, namespace: argocd}
spec:
  sources: [{repoURL: "https://charts.example.com", chart: agent, targetRevision: 1.0.0}, {repoURL: "https://git.example.com/team", path: releases, targetRevision: v1}]
  destination: {server: "https://kubernetes.default.svc", namespace: prod}
  syncPolicy: {automated: {prune: true}}
