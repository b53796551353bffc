apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {creationTimestamp: '2026-09-01T08:00:00Z', generation: 1, name: shop, namespace: fleet, resourceVersion: '1', uid: uClustershop}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: plane}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {creationTimestamp: '2026-09-01T08:00:00Z', generation: 1, name: plane, namespace: fleet, resourceVersion: '1', uid: uKubeadmControlPlaneplane}
spec:
  kubeadmConfigSpec:
    preKubeadmCommands: [sync]
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: node}
  replicas: 3
  version: v1.33.2
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  creationTimestamp: '2026-09-01T08:00:00Z'
  generation: 1
  managedFields:
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:clusterName: {}
        f:replicas: {}
        f:rollout:
          .: {}
          f:strategy: {}
        f:selector:
          .: {}
          f:matchLabels:
            .: {}
            f:pool: {}
        f:template:
          .: {}
          f:metadata:
            .: {}
            f:labels:
              .: {}
              f:pool: {}
          f:spec:
            .: {}
            f:bootstrap:
              .: {}
              f:dataSecretName: {}
            f:clusterName: {}
            f:infrastructureRef:
              .: {}
              f:apiGroup: {}
              f:kind: {}
              f:name: {}
            f:version: {}
    manager: helm
    operation: Update
    time: '2026-09-01T08:00:00Z'
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:rollout:
          f:strategy:
            f:type: {}
    manager: kubectl-edit
    operation: Update
    time: '2026-09-01T08:00:00Z'
  name: web
  namespace: fleet
  resourceVersion: '1'
  uid: uMachineDeploymentweb
spec:
  clusterName: shop
  replicas: 3
  rollout:
    strategy: {type: OnDelete}
  selector:
    matchLabels: {pool: web}
  template:
    metadata:
      labels: {pool: web}
    spec:
      bootstrap: {dataSecretName: join}
      clusterName: shop
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: node}
      version: v1.33.2
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {creationTimestamp: '2026-09-01T08:00:00Z', generation: 1, name: node, namespace: fleet, resourceVersion: '1', uid: uDockerMachineTemplatenode}
spec:
  template:
    spec: {customImage: node-a}
