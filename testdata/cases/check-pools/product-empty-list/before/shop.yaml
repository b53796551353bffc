apiVersion: anywhere.eks.amazonaws.com/v1alpha1
kind: Cluster
metadata:
  name: shop
  namespace: fleet
spec:
  kubernetesVersion: "1.33"
  controlPlaneConfiguration:
    count: 3
    taints: []
