apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: a, namespace: argocd, finalizers: [resources-finalizer.argocd.argoproj.io]}
spec: {project: p, destination: {name: in-cluster, namespace: b}, syncPolicy: {automated: {prune: true}}, source: {repoURL: "https://git.example.com/f", path: p}}
