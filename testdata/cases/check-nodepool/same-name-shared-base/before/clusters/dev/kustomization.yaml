resources: [../../base]
commonAnnotations: {stage: dev}
