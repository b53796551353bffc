apiVersion: batch/v1
kind: Job
metadata:
  name: rollout-pin-preflight
  annotations:
    # A Job cannot be changed: let Flux make it anew, and only the Job.
    kustomize.toolkit.fluxcd.io/force: enabled
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 300
  template:
    spec:
      serviceAccountName: rollout-pin-preflight
      automountServiceAccountToken: true
      restartPolicy: Never
      containers:
      - name: preflight
        image: rollout-pin
        command: [/usr/local/bin/kubectl-rollout_pin]
        args: [check, --filename, /desired, --base, live]
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {memory: 512Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          runAsUser: 65534
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
        volumeMounts:
        - {name: desired, mountPath: /desired, readOnly: true}
      volumes:
      - name: desired
        configMap: {name: rollout-pin-desired}
