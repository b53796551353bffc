apiVersion: batch/v1
kind: Job
metadata:
  name: rollout-pin-preflight
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/sync-wave: "-1"
    # No time to live: the sync waits for the Job and would hang without it.
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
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
        # A hook of an earlier wave: see the snapshot command.
        configMap: {name: rollout-pin-desired}
