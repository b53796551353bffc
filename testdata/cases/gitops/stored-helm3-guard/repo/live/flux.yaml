apiVersion: apps/v1
kind: Deployment
metadata: {name: helm-controller, namespace: flux-system}
spec:
  template:
    spec:
      containers:
      - {name: manager, image: "ghcr.io/fluxcd/helm-controller:v1.4.0"}
