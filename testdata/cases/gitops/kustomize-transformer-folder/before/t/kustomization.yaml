resources: [../u]
