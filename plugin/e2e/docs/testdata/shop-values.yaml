apiVersion: v1
kind: Secret
metadata:
  name: shop-values
  namespace: prod
stringData:
  values.yaml: ENC[AES256_GCM,data:b2xk,iv:aXY=,tag:dGFn,type:str]
sops:
  encrypted_regex: ^stringData$
