apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: ocp, namespace: lab}
spec:
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.19.5-multi"}
  platform: {type: KubeVirt}
  pullSecret: {name: pull}
