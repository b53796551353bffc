resources: [t.yaml]
