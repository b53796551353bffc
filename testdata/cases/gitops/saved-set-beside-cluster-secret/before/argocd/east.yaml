apiVersion: v1
kind: Secret
metadata:
  name: east
  namespace: argocd
  labels: {argocd.argoproj.io/secret-type: cluster, pools: "yes", tier: a}
stringData: {name: east, server: "https://east.example.com"}
