apiVersion: v1
kind: Secret
metadata:
  name: mirror
  namespace: fleet
stringData:
  conf: ENC[AES256_GCM,data:eA==,iv:eA==,tag:eA==,type:str]
sops:
  encrypted_regex: ^(data|stringData)$
  mac: ENC[AES256_GCM,data:conf,iv:eA==,tag:eA==,type:str]
  version: 3.9.0
