apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: prod}
spec:
  clusterName: shop
  replicas: 4
  selector: {matchLabels: {pool: web}}
  template:
    metadata: {labels: {pool: web}}
    spec:
      clusterName: shop
      version: v1.33.2 # web
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: workers}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: workers}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: cache, namespace: prod}
spec:
  clusterName: shop
  replicas: 3
  selector: {matchLabels: {pool: cache}}
  template:
    metadata: {labels: {pool: cache}}
    spec:
      clusterName: shop
      version: v1.33.1 # cache
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: workers}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: workers}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: db, namespace: prod}
spec:
  clusterName: shop
  replicas: 5
  selector: {matchLabels: {pool: db}}
  template:
    metadata: {labels: {pool: db}}
    spec:
      clusterName: shop
      version: v1.33.1 # db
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
