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
  variablesFrom:
  - configMapRef:
      name: workers-settings
