apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: fleet
  namespace: openshift-gitops
spec:
  project: default
  source:
    repoURL: https://git.example.com/platform/hosted.git
    targetRevision: main
    path: clusters
    directory:
      recurse: true
  destination:
    server: https://kubernetes.default.svc
    namespace: clusters
  syncPolicy:
    automated:
      prune: true
