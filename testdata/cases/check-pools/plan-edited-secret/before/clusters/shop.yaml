apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: prod}
spec:
  clusterName: shop
  replicas: 3
  selector: {matchLabels: {pool: web}}
  template:
    metadata: {labels: {pool: web}}
    spec:
      clusterName: shop
      version: v1.33.1 # web
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: workers}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: workers}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: workers, namespace: prod}
spec:
  template:
    spec:
      preKubeadmCommands: [sync]
      files: [{path: /etc/mirror, contentFrom: {secret: {name: mirror, key: address}}}]
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: workers, namespace: prod}
spec: {template: {spec: {}}}
---
apiVersion: v1
kind: Secret
metadata: {name: mirror, namespace: prod}
stringData: {address: east.example.com}
