apiVersion: batch/v1
kind: Job
metadata: {name: install, namespace: hypershift}
spec:
  template:
    spec:
      containers:
      - name: install
        image: example.com/hypershift-operator:v0.1.80
        env: [{name: MIRRORS, value: ""}]
        command: [sh, -c, 'hypershift install --registry-overrides "${MIRRORS:-quay.io=west.example.com}"']
