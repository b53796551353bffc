apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: prod}
spec:
  topology:
    classRef: {name: standard}
    version: v1.33.1
    workers:
      machineDeployments:
      - name: web
        class: worker
        replicas: ENC[AES256_GCM,data:Qg==,iv:aXY=,tag:dGFn,type:int]
sops: {version: 3.9.0, encrypted_regex: ^replicas$, mac: "ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]"}
