apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: e-workers
  namespace: clusters
spec:
  clusterName: e
  replicas: 3
  release:
    image: quay.io/openshift-release-dev/ocp-release:4.19.5-multi
  management:
    upgradeType: Replace
  platform:
    type: KubeVirt
    kubevirt:
      compute:
        cores: 4
        memory: {{ .Values.u }}Gi
      rootVolume:
        type: Persistent
        persistent:
          size: 32Gi
  config:
  - name: tuning
