apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: prod}
spec:
  clusterName: shop
  replicas: ENC[AES256_GCM,data:QQ==,iv:aXY=,tag:dGFn,type:int]
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.32.1
      bootstrap: {dataSecretName: web}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web}
sops: {version: 3.9.0, encrypted_regex: ^replicas$, mac: "ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]"}
