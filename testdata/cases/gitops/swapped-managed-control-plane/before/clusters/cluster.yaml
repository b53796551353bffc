apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: harbour, namespace: prod}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: AWSManagedControlPlane, name: harbour}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedCluster, name: harbour}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlane
metadata: {name: harbour, namespace: prod}
spec: {region: eu-west-1}
