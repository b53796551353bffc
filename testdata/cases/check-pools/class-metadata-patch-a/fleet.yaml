apiVersion: cluster.x-k8s.io/v1beta1
kind: ClusterClass
metadata:
  name: basic
  namespace: fleet
spec:
  infrastructure:
    ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSManagedClusterTemplate, name: basic}
  controlPlane:
    ref: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: AWSManagedControlPlaneTemplate, name: basic}
  patches:
  - name: team
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources: {machineDeploymentClass: {names: ['w*']}}
      jsonPatches: [{op: add, path: /spec/template/metadata, value: {labels: {team: shop}}}]
  workers:
    machineDeployments:
    - class: web
      template:
        bootstrap:
          ref: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: web}
        infrastructure:
          ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: web}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedClusterTemplate
metadata:
  name: basic
  namespace: fleet
spec:
  template:
    spec: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlaneTemplate
metadata:
  name: basic
  namespace: fleet
spec:
  template:
    spec: {region: eu-west-1}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfigTemplate
metadata:
  name: web
  namespace: fleet
spec:
  template:
    spec: {joinConfiguration: {nodeRegistration: {name: node}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: web
  namespace: fleet
spec:
  template:
    spec: {instanceType: m6i.large}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata:
  name: edge
  namespace: fleet
spec:
  topology:
    class: basic
    version: v1.33.1
    workers:
      machineDeployments:
      - class: web
        name: web
        replicas: 6
