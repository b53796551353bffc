apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {creationTimestamp: '2026-09-01T08:00:00Z', generation: 1, name: shop, namespace: fleet, resourceVersion: '1', uid: uClustershop}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: TalosControlPlane, name: p}
---
apiVersion: controlplane.cluster.x-k8s.io/v1alpha3
kind: TalosControlPlane
metadata:
  creationTimestamp: '2026-09-01T08:00:00Z'
  generation: 1
  managedFields:
  - apiVersion: controlplane.cluster.x-k8s.io/v1alpha3
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:controlPlaneConfig:
          .: {}
          f:controlplane:
            .: {}
            f:generateType: {}
        f:infrastructureTemplate:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:name: {}
        f:replicas: {}
        f:rolloutStrategy: {}
        f:version: {}
    manager: helm
    operation: Update
    time: '2026-09-01T08:00:00Z'
  - apiVersion: controlplane.cluster.x-k8s.io/v1alpha3
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:rolloutStrategy:
          f:type: {}
    manager: kubectl-edit
    operation: Update
    time: '2026-09-01T08:00:00Z'
  name: p
  namespace: fleet
  resourceVersion: '1'
  uid: uTalosControlPlanep
spec:
  controlPlaneConfig:
    controlplane: {generateType: controlplane}
  infrastructureTemplate: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: node}
  replicas: 3
  rolloutStrategy: {type: OnDelete}
  version: v1.33.2
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {creationTimestamp: '2026-09-01T08:00:00Z', generation: 1, name: node, namespace: fleet, resourceVersion: '1', uid: uDockerMachineTemplatenode}
spec:
  template:
    spec: {customImage: node-a}
