version: v1.33.2
replicas: 3
