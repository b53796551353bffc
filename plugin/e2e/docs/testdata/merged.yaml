# The cluster of examples/fleet, after shop-web has moved to m7i.large.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: prod, generation: 2, resourceVersion: "7500"}
spec: {}
status: {observedGeneration: 2, phase: Provisioned}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: shop-web
  namespace: prod
  generation: 4
  resourceVersion: "7600"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
spec:
  clusterName: shop
  replicas: 6
  selector: {matchLabels: {pool: shop-web}}
  template:
    spec:
      clusterName: shop
      version: v1.33.1
      bootstrap:
        dataSecretName: shop-bootstrap
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop-web-b2cc4}
status: {observedGeneration: 4, replicas: 6, upToDateReplicas: 6, readyReplicas: 6, availableReplicas: 6}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: shop-web-c2x8p
  namespace: prod
  generation: 2
  resourceVersion: "7700"
  creationTimestamp: "2026-09-20T09:12:30Z"
  labels: {cluster.x-k8s.io/cluster-name: shop, cluster.x-k8s.io/deployment-name: shop-web}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: shop-web, controller: true}]
spec:
  clusterName: shop
  replicas: 6
  selector: {matchLabels: {pool: shop-web}}
  template:
    spec:
      clusterName: shop
      version: v1.33.1
      bootstrap:
        dataSecretName: shop-bootstrap
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop-web-b2cc4}
status: {observedGeneration: 2, replicas: 6, readyReplicas: 6, availableReplicas: 6}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: shop-web-b2cc4, namespace: prod, resourceVersion: "7800"}
spec: {template: {spec: {instanceType: m7i.large}}}
