apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: mill, namespace: plant, uid: u-0, resourceVersion: '9', generation: 1, creationTimestamp: '2026-06-01T00:00:00Z'}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: mill-cp}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: mill-x}
status:
  phase: Provisioned
  observedGeneration: 1
  initialization: {controlPlaneInitialized: true, infrastructureProvisioned: true}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerCluster
metadata:
  name: mill-x
  labels: {cluster.x-k8s.io/cluster-name: mill}
  namespace: plant
  uid: u-6
  resourceVersion: '9'
  generation: 1
  creationTimestamp: '2026-06-01T00:00:00Z'
spec: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: mill-cp
  labels: {cluster.x-k8s.io/cluster-name: mill}
  namespace: plant
  uid: u-7
  resourceVersion: '9'
  generation: 1
  creationTimestamp: '2026-06-01T00:00:00Z'
spec:
  version: v1.33.2
  replicas: 3
  kubeadmConfigSpec:
    preKubeadmCommands: [date]
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: mill-cp-a}
status: {replicas: 3, readyReplicas: 3, availableReplicas: 3, upToDateReplicas: 3, observedGeneration: 1, version: v1.33.2}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata:
  name: mill-cp-a
  labels: {cluster.x-k8s.io/cluster-name: mill}
  namespace: plant
  uid: u-8
  resourceVersion: '9'
  generation: 1
  creationTimestamp: '2026-06-01T00:00:00Z'
spec:
  template:
    spec: {customImage: os-a}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: mill-web
  labels: {cluster.x-k8s.io/cluster-name: mill}
  namespace: plant
  uid: u-9
  resourceVersion: '9'
  generation: 1
  creationTimestamp: '2026-06-01T00:00:00Z'
spec:
  clusterName: mill
  replicas: 4
  selector:
    matchLabels: {cluster.x-k8s.io/cluster-name: mill, cluster.x-k8s.io/deployment-name: mill-web}
  template:
    metadata:
      labels: {cluster.x-k8s.io/cluster-name: mill, cluster.x-k8s.io/deployment-name: mill-web}
    spec:
      clusterName: mill
      version: v1.34.0
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: mill-web}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: mill-web-a}
status: {replicas: 4, readyReplicas: 4, availableReplicas: 4, upToDateReplicas: 4, observedGeneration: 1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata:
  name: mill-web-a
  labels: {cluster.x-k8s.io/cluster-name: mill}
  namespace: plant
  uid: u-10
  resourceVersion: '9'
  generation: 1
  creationTimestamp: '2026-06-01T00:00:00Z'
spec:
  template:
    spec: {customImage: os-a}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: mill-web
  labels: {cluster.x-k8s.io/cluster-name: mill}
  namespace: plant
  uid: u-11
  resourceVersion: '9'
  generation: 1
  creationTimestamp: '2026-06-01T00:00:00Z'
spec:
  template:
    spec:
      preKubeadmCommands: [date]
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: old
  labels: {cluster.x-k8s.io/cluster-name: mill, cluster.x-k8s.io/deployment-name: mill-web}
  namespace: plant
  uid: ms
  resourceVersion: '9'
  generation: 1
  creationTimestamp: '2026-06-01T00:00:00Z'
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: mill-web, uid: u-9, controller: true}
spec:
  clusterName: mill
  replicas: 4
  selector:
    matchLabels: {cluster.x-k8s.io/cluster-name: mill, cluster.x-k8s.io/deployment-name: mill-web}
  template:
    metadata:
      labels: {cluster.x-k8s.io/cluster-name: mill, cluster.x-k8s.io/deployment-name: mill-web}
    spec:
      clusterName: mill
      version: v1.33.1
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: mill-web}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: mill-web-a}
status: {replicas: 4, readyReplicas: 4, availableReplicas: 4, upToDateReplicas: 4, observedGeneration: 1}
