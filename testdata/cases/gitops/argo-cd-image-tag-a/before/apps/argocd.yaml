apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: argocd, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: argocd}
  source:
    repoURL: https://charts.example.com
    chart: argo-cd
    targetRevision: 10.1.3
    helm:
      valueFiles: [values.yaml]
      valuesObject:
        global: {image: {tag: v3.4.5}}
