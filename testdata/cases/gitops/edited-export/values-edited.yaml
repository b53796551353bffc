apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: harbour
  namespace: hosted
  uid: e775f894-b368-513a-8457-2d2fac94ddba
  resourceVersion: '4711'
  generation: 1
  creationTimestamp: '2024-03-01T09:00:00Z'
spec:
  interval: 5m
  chart:
    spec:
      chart: hosted-cluster
      version: 1.4.0
      sourceRef:
        kind: HelmRepository
        name: platform
  valuesFrom: [{kind: ConfigMap, name: v}]
  values:
    instanceType: c6i.xlarge
status:
  observedGeneration: 1
---
apiVersion: v1
kind: ConfigMap
metadata: {name: v, namespace: hosted, resourceVersion: '3'}
data: {values.yaml: 'a: two'}
