apiVersion: viaduct.ai/v1
kind: ksops
metadata: {name: g}
files: [s.yaml]
