apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: pools, namespace: argocd}
spec:
  goTemplate: true
  generators: [{clusters: {template: {metadata: {}, spec: {destination: {namespace: "{{.metadata.labels.team}}"}}}}}]
  template:
    metadata: {name: "{{.name}}-pools"}
    spec:
      source: {repoURL: "https://git.example.com/fleet", path: "sites/{{.name}}"}
      destination: {server: "{{.server}}", namespace: '{{.name}}'}
      syncPolicy: {automated: {prune: true}}
