resources: [../../base]
commonAnnotations: {stage: prod}
