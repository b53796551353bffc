apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: clusters, namespace: argocd}
spec:
  generators: [{clusters: {selector: {matchLabels: {pools: "yes"}}}}]
  template:
    metadata: {name: "pools-{{name}}"}
    spec:
      project: default
      source: {repoURL: "https://git.example.com/team/fleet.git", targetRevision: HEAD, path: "pools/{{name}}"}
      destination: {server: "{{server}}", namespace: clusters}
      syncPolicy: {automated: {prune: true}}
