apiVersion: v1
kind: Secret
metadata: {name: v, namespace: prod}
stringData: {values.yaml: "ENC[AES256_GCM,data:a]"}
