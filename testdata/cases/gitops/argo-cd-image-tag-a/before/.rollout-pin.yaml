unrelated: [argo-cd]
