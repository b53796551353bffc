apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: shop
  namespace: shop
spec:
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: TerraformCluster
    name: shop
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformCluster
metadata:
  name: shop
  namespace: shop
spec:
  source:
    image: registry.example/modules/cluster:v1
  identityRef:
    kind: Secret
    name: cloud
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: md, namespace: shop}
spec:
  clusterName: shop
  replicas: 3
  selector: {matchLabels: {}}
  template:
    spec:
      clusterName: shop
      version: v1.34.1
      bootstrap: {dataSecretName: b}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: TerraformMachineTemplate, name: md}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformMachineTemplate
metadata: {name: md, namespace: shop}
spec:
  template:
    spec:
      source: {image: registry.example/modules/machine:v1}
      variablesFrom: [{configMapRef: {name: workers-settings}}]
