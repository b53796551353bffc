apiVersion: apps/v1
kind: Deployment
metadata:
  name: operator
  namespace: hypershift
spec:
  selector:
    matchLabels:
      name: operator
  template:
    metadata:
      labels:
        name: operator
    spec:
      containers:
      - args:
        - run
        image: registry.example/hypershift-operator:v0.1.86
        name: operator
