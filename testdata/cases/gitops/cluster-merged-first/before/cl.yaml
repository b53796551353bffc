apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: a, namespace: fleet}
spec: {topology: {classRef: {name: small}, version: v1.33.1}}
