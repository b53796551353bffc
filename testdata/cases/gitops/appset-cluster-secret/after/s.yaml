apiVersion: v1
kind: Secret
metadata: {name: e, namespace: argocd, labels: {m: a, argocd.argoproj.io/secret-type: cluster}, annotations: {v: v1.33.0}}
stringData: {name: e, server: "https://e"}
