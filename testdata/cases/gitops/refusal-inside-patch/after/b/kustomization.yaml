resources: [p.yaml]
