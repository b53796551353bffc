apiVersion: operator.cluster.x-k8s.io/v1alpha2
kind: InfrastructureProvider
metadata: {name: openstack, namespace: capi-system}
spec: {version: v0.15.2}
