apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformMachinePool
metadata:
  name: empty
  namespace: default
  labels:
    cluster.x-k8s.io/cluster-name: c1
spec:
  source:
    image: registry.example.org/modules/pool:1.4.0
  providerIDList:
  - aws:///z/empty-0
  - aws:///z/empty-1
  - aws:///z/empty-2
