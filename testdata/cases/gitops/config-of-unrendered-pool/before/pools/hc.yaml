---
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: hc, namespace: f}
spec:
  release: {image: "quay.io/r:4.20.1-multi"}
  pullSecret: {name: pull}
  sshKey: {name: ssh}
  platform: {type: KubeVirt}
