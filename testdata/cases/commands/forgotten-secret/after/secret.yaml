apiVersion: v1
kind: Secret
metadata: {name: join, namespace: meadow}
stringData: {value: example}
