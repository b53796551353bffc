apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: network
  namespace: kube-system
spec:
  interval: 1h
  chart:
    spec:
      chart: ./charts/network
      sourceRef:
        kind: GitRepository
        name: flux-system
        namespace: flux-system
  values:
    tag: '1.1'
