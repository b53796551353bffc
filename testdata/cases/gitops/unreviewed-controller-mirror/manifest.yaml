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
        image: mirror.example.com:5000/cache/vsphere/manager:main@sha256:0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a
