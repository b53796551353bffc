apiVersion: cluster.open-cluster-management.io/v1beta1
kind: Placement
metadata: {name: sites, namespace: argocd}
spec: {clusterSets: [all]}
