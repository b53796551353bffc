apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: tf, namespace: shop}
spec:
  infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1, kind: TerraformClusterTemplate, name: tf}}
  controlPlane: {templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1alpha1, kind: KamajiControlPlaneTemplate, name: tf}}
  workers:
    machinePools:
    - class: pool
      bootstrap: {templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: tf}}
      infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1, kind: TerraformMachinePoolTemplate, name: tf}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformClusterTemplate
metadata: {name: tf, namespace: shop}
spec: {template: {spec: {source: {image: registry.example/modules/cluster:v1}, identityRef: {kind: Secret, name: cloud}}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
kind: KamajiControlPlaneTemplate
metadata: {name: tf, namespace: shop}
spec: {template: {spec: {dataStoreName: default}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: tf, namespace: shop}
spec: {template: {spec: {format: cloud-config}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformMachinePoolTemplate
metadata: {name: tf, namespace: shop}
spec:
  template:
    spec:
      source: {image: registry.example/modules/pool:v1}
      variablesFrom: [{configMapRef: {name: workers-settings}}]
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: shop}
spec:
  topology:
    classRef: {name: tf}
    version: v1.34.1
    workers: {machinePools: [{class: pool, name: workers, replicas: 3}]}
