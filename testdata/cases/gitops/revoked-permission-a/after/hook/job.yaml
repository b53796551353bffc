apiVersion: batch/v1
kind: Job
metadata: {name: rollout-pin-preflight, namespace: flux-system}
spec:
  template:
    spec:
      containers:
      - name: preflight
        args:
        - preflight
        - flux
        - "--ignore={\"rule\":\"rollout/*\",\"object\":{\"namespace\":\"prod\"},\"actions\":[\"scale-down\"],\"reason\":\"an earlier reason\"}"
