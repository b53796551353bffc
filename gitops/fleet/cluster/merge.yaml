# Waits for all shards and prints the merged table. Fails if a pool has an error or a
# shard is missing. For another format, run:
#
#   kubectl rollout-pin report merge -n clusters -l rollout-pin.dev/report=explain -o html > fleet.html
apiVersion: batch/v1
kind: Job
metadata:
  name: rollout-pin-fleet-merge
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 7200
  ttlSecondsAfterFinished: 604800
  template:
    spec:
      serviceAccountName: rollout-pin-fleet-merge
      automountServiceAccountToken: true
      restartPolicy: Never
      securityContext:
        runAsNonRoot: true
        # The image of kubectl may run as root. On OpenShift, remove runAsUser.
        runAsUser: 65534
        seccompProfile: {type: RuntimeDefault}
      initContainers:
      # A Job gets its first condition when it succeeds or fails.
      - name: wait
        image: kubectl
        command: [/bin/kubectl]
        args: [wait, job/rollout-pin-fleet, "--for=jsonpath={.status.conditions[0].type}", --timeout=2h]
        resources:
          requests: {cpu: 10m, memory: 64Mi}
          limits: {memory: 256Mi}
        securityContext: &confined
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
      containers:
      - name: merge
        image: rollout-pin
        command: [/usr/local/bin/kubectl-rollout_pin]
        args: [report, merge, --selector=rollout-pin.dev/report=explain]
        resources:
          requests: {cpu: 100m, memory: 128Mi}
          limits: {memory: 1Gi}
        securityContext: *confined
