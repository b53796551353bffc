apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: mill, namespace: plant, uid: u-0, resourceVersion: '9', generation: 1, creationTimestamp: '2026-06-01T00:00:00Z'}
spec:
  topology:
    classRef: {name: std}
    version: v1.33.2
    controlPlane: {replicas: 3}
    variables:
    - {name: image, value: os-a}
    workers:
      machineDeployments:
      - {class: worker, name: web, replicas: 4}
      - {class: worker, name: db, replicas: 2}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: mill-cp}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: mill-x}
status:
  phase: Provisioned
  observedGeneration: 1
  initialization: {controlPlaneInitialized: true, infrastructureProvisioned: true}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: std, namespace: plant, uid: u-1, resourceVersion: '9', generation: 1, creationTimestamp: '2026-06-01T00:00:00Z'}
spec:
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerClusterTemplate, name: std}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: std}
    machineInfrastructure:
      templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: std}
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: std}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: std}
  variables:
  - name: image
    required: true
    schema:
      openAPIV3Schema: {type: string}
  - name: lb
    required: false
    schema:
      openAPIV3Schema: {type: string}
  patches:
  - name: image
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: DockerMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/customImage
        valueFrom: {variable: image}
  - name: p
    enabledIf: 'true'
    definitions:
    - selector:
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
        kind: KubeadmConfigTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/postKubeadmCommands
        valueFrom: {variable: nope}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerClusterTemplate
metadata: {name: std, namespace: plant, uid: u-2, resourceVersion: '9', generation: 1, creationTimestamp: '2026-06-01T00:00:00Z'}
spec:
  template:
    spec: {}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: std, namespace: plant, uid: u-3, resourceVersion: '9', generation: 1, creationTimestamp: '2026-06-01T00:00:00Z'}
spec:
  template:
    spec: {customImage: os-a}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: std, namespace: plant, uid: u-4, resourceVersion: '9', generation: 1, creationTimestamp: '2026-06-01T00:00:00Z'}
spec:
  template:
    spec:
      preKubeadmCommands: [date]
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata: {name: std, namespace: plant, uid: u-5, resourceVersion: '9', generation: 1, creationTimestamp: '2026-06-01T00:00:00Z'}
spec:
  template:
    spec:
      kubeadmConfigSpec:
        preKubeadmCommands: [date]
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerCluster
metadata:
  name: mill-x
  labels: {cluster.x-k8s.io/cluster-name: mill, topology.cluster.x-k8s.io/owned: ''}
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
  labels: {cluster.x-k8s.io/cluster-name: mill, topology.cluster.x-k8s.io/owned: ''}
  namespace: plant
  uid: u-7
  resourceVersion: '9'
  generation: 1
  creationTimestamp: '2026-06-01T00:00:00Z'
spec:
  version: v1.32.4
  replicas: 3
  kubeadmConfigSpec:
    preKubeadmCommands: [date]
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: mill-cp-a}
status: {replicas: 3, readyReplicas: 3, availableReplicas: 3, upToDateReplicas: 3, observedGeneration: 1, version: v1.32.4}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata:
  name: mill-cp-a
  labels: {cluster.x-k8s.io/cluster-name: mill, topology.cluster.x-k8s.io/owned: ''}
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
  labels: {cluster.x-k8s.io/cluster-name: mill, topology.cluster.x-k8s.io/owned: '', topology.cluster.x-k8s.io/deployment-name: web}
  namespace: plant
  uid: u-9
  resourceVersion: '9'
  generation: 1
  creationTimestamp: '2026-06-01T00:00:00Z'
spec:
  clusterName: mill
  replicas: 4
  selector:
    matchLabels: {cluster.x-k8s.io/cluster-name: mill, cluster.x-k8s.io/deployment-name: mill-web, topology.cluster.x-k8s.io/owned: '', topology.cluster.x-k8s.io/deployment-name: web}
  template:
    metadata:
      labels: {cluster.x-k8s.io/cluster-name: mill, cluster.x-k8s.io/deployment-name: mill-web, topology.cluster.x-k8s.io/owned: '', topology.cluster.x-k8s.io/deployment-name: web}
    spec:
      clusterName: mill
      version: v1.32.4
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: mill-web}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: mill-web-a}
status: {replicas: 4, readyReplicas: 4, availableReplicas: 4, upToDateReplicas: 4, observedGeneration: 1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata:
  name: mill-web-a
  labels: {cluster.x-k8s.io/cluster-name: mill, topology.cluster.x-k8s.io/owned: '', topology.cluster.x-k8s.io/deployment-name: web}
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
  labels: {cluster.x-k8s.io/cluster-name: mill, topology.cluster.x-k8s.io/owned: '', topology.cluster.x-k8s.io/deployment-name: web}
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
kind: MachineDeployment
metadata:
  name: mill-db
  labels: {cluster.x-k8s.io/cluster-name: mill, topology.cluster.x-k8s.io/owned: '', topology.cluster.x-k8s.io/deployment-name: db}
  namespace: plant
  uid: u-12
  resourceVersion: '9'
  generation: 1
  creationTimestamp: '2026-06-01T00:00:00Z'
spec:
  clusterName: mill
  replicas: 2
  selector:
    matchLabels: {cluster.x-k8s.io/cluster-name: mill, cluster.x-k8s.io/deployment-name: mill-db, topology.cluster.x-k8s.io/owned: '', topology.cluster.x-k8s.io/deployment-name: db}
  template:
    metadata:
      labels: {cluster.x-k8s.io/cluster-name: mill, cluster.x-k8s.io/deployment-name: mill-db, topology.cluster.x-k8s.io/owned: '', topology.cluster.x-k8s.io/deployment-name: db}
    spec:
      clusterName: mill
      version: v1.32.4
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: mill-db}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: mill-db-a}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2, upToDateReplicas: 2, observedGeneration: 1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata:
  name: mill-db-a
  labels: {cluster.x-k8s.io/cluster-name: mill, topology.cluster.x-k8s.io/owned: '', topology.cluster.x-k8s.io/deployment-name: db}
  namespace: plant
  uid: u-13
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
  name: mill-db
  labels: {cluster.x-k8s.io/cluster-name: mill, topology.cluster.x-k8s.io/owned: '', topology.cluster.x-k8s.io/deployment-name: db}
  namespace: plant
  uid: u-14
  resourceVersion: '9'
  generation: 1
  creationTimestamp: '2026-06-01T00:00:00Z'
spec:
  template:
    spec:
      preKubeadmCommands: [date]
