apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  name: demo
spec:
  release:
    image: quay.io/openshift-release-dev/ocp-release:4.18.10-x86_64
  additionalTrustBundle:
    name: bundle
status:
  version:
    history:
    - state: Completed
      version: 4.18.10
