apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: databases, namespace: flux-system}
spec:
  url: https://git.example.com/databases.git
  ref: {tag: v1.0.0}
