resources: [a.yaml]
transformers: [../t]
