apiVersion: v1
kind: Secret
metadata: {name: other, namespace: meadow}
stringData: {value: example}
