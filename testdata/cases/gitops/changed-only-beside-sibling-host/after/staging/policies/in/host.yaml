apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata: {name: host-1, namespace: fleet}
spec: {online: true}
