apiVersion: v1
kind: Secret
metadata:
  name: west
  namespace: argocd
  labels: {argocd.argoproj.io/secret-type: cluster, pools: "yes", tier: b}
stringData: {name: west, server: "https://west.example.com"}
