apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: harbour-web, annotations: {argocd.argoproj.io/sync-options: Delete=false}, namespace: prod}
spec:
  clusterName: harbour
  replicas: 6
  template:
    spec:
      clusterName: harbour
      bootstrap: {dataSecretName: ""}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedMachinePool, name: harbour-web-m6i}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedMachinePool
metadata: {name: harbour-web-m6i, namespace: prod}
spec:
  instanceType: m6i.large
