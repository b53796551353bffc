apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: shop-web, namespace: fleet}
spec:
  clusterName: shop
  replicas: 3
  selector: {matchLabels: {pool: web}}
  template:
    metadata: {labels: {pool: web}}
    spec:
      clusterName: shop
      version: v1.33.1
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: w-1}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: HCloudMachineTemplate, name: web-1}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: w-1, namespace: fleet}
spec:
  template:
    spec:
      files:
      - path: /etc/a.sh
        content: |
          echo one
          echo two
          echo three
