apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata:
  name: clusters
  namespace: argocd
spec:
  syncPolicy: {preserveResourcesOnDeletion: true}
  goTemplate: true
  goTemplateOptions: [missingkey=error]
  generators:
  - git:
      repoURL: https://git.example.com/team/fleet.git
      revision: HEAD
      files: [{path: 'sites/*.yaml'}]
  template:
    metadata:
      finalizers: [resources-finalizer.argocd.argoproj.io]
      name: '{{ .name }}'
    spec:
      project: default
      destination: {server: 'https://kubernetes.default.svc', namespace: fleet}
      source:
        repoURL: https://git.example.com/team/fleet.git
        targetRevision: HEAD
        path: chart
        helm: {valueFiles: ['/sites/{{ .path.filename }}']}
      syncPolicy:
        automated: {prune: false}
