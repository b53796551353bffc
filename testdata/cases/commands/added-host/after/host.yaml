apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata: {name: spare, namespace: meadow}
spec: {online: true}
