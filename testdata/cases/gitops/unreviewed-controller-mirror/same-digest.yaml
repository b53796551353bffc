apiVersion: apps/v1
kind: Deployment
metadata:
  name: capv-controller-manager
  namespace: capv-system
  labels: {cluster.x-k8s.io/provider: infrastructure-vsphere}
spec:
  template:
    spec:
      containers:
      - name: manager
        image: registry.example.com/vsphere/manager@sha256:0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a
