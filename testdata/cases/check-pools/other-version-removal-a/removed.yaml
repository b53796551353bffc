apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AcmeCluster
metadata: {name: shop, namespace: fleet}
spec: {region: north}
