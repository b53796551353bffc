apiVersion: apps/v1
kind: Deployment
metadata: {name: agent, namespace: web}
spec:
  template:
    spec:
      containers:
      - {name: agent, image: "agent:1"}
