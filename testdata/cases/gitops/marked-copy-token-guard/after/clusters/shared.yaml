apiVersion: v1
kind: Secret
metadata:
  name: cloudflare-token
  namespace: cert-manager
  annotations: {reflector.v1.k8s.emberstack.com/reflection-allowed: "true"}
stringData: {api-token: ccc}
