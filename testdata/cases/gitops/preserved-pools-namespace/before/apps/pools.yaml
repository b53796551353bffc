apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: pools, namespace: argocd}
spec:
  goTemplate: true
  syncPolicy: {preserveResourcesOnDeletion: true}
  generators: [{clusters: {}}]
  template:
    metadata: {name: "{{.name}}-pools"}
    spec:
      source: {repoURL: "https://git.example.com/fleet", path: pools}
      destination: {server: "{{.server}}", namespace: 'fleet'}
      syncPolicy: {automated: {prune: true}}
