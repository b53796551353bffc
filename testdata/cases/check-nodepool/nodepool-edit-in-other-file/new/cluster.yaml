apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  name: shop
  namespace: clusters
spec:
  release:
    image: registry.example.com/ocp-release:4.18.5-x86_64
  pullSecret:
    name: pull-2
