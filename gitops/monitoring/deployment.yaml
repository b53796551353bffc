apiVersion: apps/v1
kind: Deployment
metadata:
  name: rollout-pin-exporter
  labels:
    app.kubernetes.io/name: rollout-pin-exporter
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: rollout-pin-exporter
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rollout-pin-exporter
    spec:
      serviceAccountName: rollout-pin-exporter
      automountServiceAccountToken: true
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: exporter
        image: rollout-pin
        command: [/usr/local/bin/kubectl-rollout_pin]
        args:
        - explain
        - --all-namespaces
        - --watch
        - --interval=30s
        - --metrics-address=:9464
        - --output=json
        - --cache-dir=/cache
        ports:
        - {name: metrics, containerPort: 9464}
        # Both pass while the cluster cannot be read, so that Prometheus learns of that.
        livenessProbe:
          httpGet: {path: /healthz, port: metrics}
          timeoutSeconds: 5
        readinessProbe:
          httpGet: {path: /readyz, port: metrics}
          timeoutSeconds: 5
        resources:
          requests: {cpu: 100m, memory: 256Mi}
          limits: {memory: 512Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: cache, mountPath: /cache}
      volumes:
      - name: cache
        emptyDir: {sizeLimit: 64Mi}
