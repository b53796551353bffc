apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: lab, namespace: default}
spec:
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: OpenStackCluster, name: lab}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: OpenStackCluster
metadata: {name: lab, namespace: default}
spec:
  accountNumber: 99999999999999999999999
  identityRef: {name: cloud, cloudName: main}
  apiServerLoadBalancer: {enabled: true, provider: amphora}
