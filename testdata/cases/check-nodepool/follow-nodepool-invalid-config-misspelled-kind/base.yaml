apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: demo}
spec: {release: {image: "example.com/ocp-release:5.0.1-multi"}, platform: {type: AWS}, }
