apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: web
  namespace: fleet
  creationTimestamp: '2026-09-01T08:00:00Z'
  resourceVersion: '1'
  uid: awsmachinetemplate-web
  managedFields:
  - manager: kustomize-controller
    operation: Apply
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:instanceType": {}, "f:sshKeyName": {}}}}}
spec: {template: {spec: {hostAffinity: default, instanceType: t3.large, sshKeyName: fleet}}}
