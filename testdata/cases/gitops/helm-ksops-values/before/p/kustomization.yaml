resources: [h.yaml]
generators: [g.yaml]
