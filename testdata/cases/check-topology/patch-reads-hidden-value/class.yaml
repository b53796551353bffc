apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: basic
  namespace: prod
spec:
  controlPlane:
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        name: basic
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      name: basic
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSClusterTemplate
      name: basic
  patches:
  - definitions:
    - jsonPatches:
      - op: add
        path: /spec/template/spec/sshKeyName
        valueFrom:
          template: 'ops-{{ (semver .keyName).Major }}'
      selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          machineDeploymentClass:
            names:
            - worker
    name: keyName
  variables:
  - name: keyName
    required: false
    schema:
      openAPIV3Schema:
        type: string
  workers:
    machineDeployments:
    - bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: basic
      class: worker
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: AWSMachineTemplate
          name: basic
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSClusterTemplate
metadata:
  name: basic
  namespace: prod
spec:
  template:
    spec:
      region: eu-north-1
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata:
  name: basic
  namespace: prod
spec:
  template:
    spec:
      kubeadmConfigSpec:
        preKubeadmCommands:
        - swapoff -a
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: basic
  namespace: prod
spec:
  template:
    spec:
      instanceType: m6i.large
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: basic
  namespace: prod
spec:
  template:
    spec:
      preKubeadmCommands:
      - swapoff -a
