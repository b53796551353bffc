resources: [core.yaml]
