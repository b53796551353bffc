apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: namespaces, namespace: argocd}
spec:
  goTemplate: true
  generators: [{clusters: {}}]
  template:
    metadata: {name: "{{.name}}-namespaces"}
    spec:
      source: {repoURL: "https://git.example.com/fleet", path: namespaces}
      destination: {server: "{{.server}}", namespace: 'argocd'}
      syncPolicy: {automated: {prune: true}}
