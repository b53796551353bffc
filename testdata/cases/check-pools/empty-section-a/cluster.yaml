apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: RKE2ControlPlane
metadata:
  name: shop
  namespace: fleet
  creationTimestamp: '2026-09-01T08:00:00Z'
  resourceVersion: '1'
  uid: rke2controlplane-shop
  managedFields:
  - manager: kustomize-controller
    operation: Apply
    apiVersion: controlplane.cluster.x-k8s.io/v1beta2
    fieldsV1: {"f:spec": {"f:replicas": {}, "f:version": {}, "f:machineTemplate": {"f:spec": {"f:infrastructureRef": {}}}, "f:agentConfig": {}}}
spec: {replicas: 3, version: v1.33.2+rke2r1, agentConfig: {runtimeImage: runtime-1}, machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: control}}}}
