version: v1.33.0
replicas: 1
