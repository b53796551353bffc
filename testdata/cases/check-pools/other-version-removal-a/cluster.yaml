apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AcmeCluster
metadata:
  name: shop
  namespace: fleet
  creationTimestamp: '2026-09-01T08:00:00Z'
  resourceVersion: '1'
  uid: acmecluster-shop
  managedFields:
  - manager: kustomize-controller
    operation: Apply
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    fieldsV1: {"f:spec": {"f:region": {}, "f:image": {}}}
spec: {region: north, machineDefaults: {image: node-1}}
