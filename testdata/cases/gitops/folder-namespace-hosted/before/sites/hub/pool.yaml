apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: shop}
spec: {release: {image: "example.com/release:4.18.1"}}
