apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata: {name: one}
spec: {online: true}
