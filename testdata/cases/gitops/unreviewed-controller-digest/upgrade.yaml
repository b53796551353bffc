apiVersion: apps/v1
kind: Deployment
metadata:
  name: capmox-controller-manager
  namespace: capmox-system
  labels: {cluster.x-k8s.io/provider: infrastructure-proxmox, app.kubernetes.io/version: v0.8.0}
spec:
  template:
    spec:
      containers:
      - name: manager
        image: registry.example.com/proxmox/manager:v0.8.0
