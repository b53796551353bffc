apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: elm, namespace: metal}
spec:
  topology:
    classRef: {name: general}
    version: v1.35.3
    controlPlane: {replicas: 1}
    workers:
      machineDeployments:
      - {class: worker, name: web, replicas: 2}
    variables:
    - {name: cloud, value: false}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: general, namespace: metal}
spec:
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerClusterTemplate, name: general}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1alpha1, kind: KamajiControlPlaneTemplate, name: general}
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1alpha3, kind: TalosConfigTemplate, name: general}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: general}
  variables:
  - name: cloud
    required: true
    schema:
      openAPIV3Schema: {type: boolean}
  patches:
  - name: cloud
    enabledIf: '{{ .cloud }}'
    definitions:
    - selector:
        apiVersion: bootstrap.cluster.x-k8s.io/v1alpha3
        kind: TalosConfigTemplate
        matchResources:
          machineDeploymentClass: {names: [worker]}
      jsonPatches:
      - op: add
        path: /spec/template/spec/strategicPatches
        value: ["machine: {kubelet: {extraArgs: {cloud-provider: external}}}"]
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerClusterTemplate
metadata: {name: general, namespace: metal}
spec:
  template:
    spec: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
kind: KamajiControlPlaneTemplate
metadata: {name: general, namespace: metal}
spec:
  template:
    spec: {}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1alpha3
kind: TalosConfigTemplate
metadata: {name: general, namespace: metal}
spec:
  template:
    spec: {generateType: worker}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: general, namespace: metal}
spec:
  template:
    spec: {}
