apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: workers}
spec: {clusterName: shop, replicas: 3, template: {spec: {clusterName: shop, version: v1.33.1}}}
