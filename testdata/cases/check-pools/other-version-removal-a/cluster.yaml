apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AcmeCluster
metadata:
  name: shop
  namespace: fleet
  creationTimestamp: '2026-09-01T08:00:00Z'
  resourceVersion: '1'
  uid: acmecluster-shop
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion": "infrastructure.cluster.x-k8s.io/v1beta1", "kind": "AcmeCluster", "spec": {"region": "north", "image": "node-1"}}'
spec: {region: north, machineDefaults: {image: node-1}}
