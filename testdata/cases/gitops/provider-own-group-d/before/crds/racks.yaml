apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: rackclusters.infrastructure.example.com
spec:
  group: infrastructure.example.com
  scope: Namespaced
  names: {kind: RackCluster, plural: rackclusters}
