apiVersion: batch/v1
kind: Job
metadata:
  name: rollout-pin-fleet
spec:
  completionMode: Indexed
  # The number of shards. Keep it equal to the value of --shard.
  completions: 10
  parallelism: 5
  # A shard that fails twice is reported as missing; the others continue.
  backoffLimitPerIndex: 1
  activeDeadlineSeconds: 3600
  ttlSecondsAfterFinished: 604800
  template:
    spec:
      serviceAccountName: rollout-pin-fleet
      automountServiceAccountToken: true
      restartPolicy: Never
      securityContext:
        runAsNonRoot: true
        # The image of kubectl may run as root. On OpenShift, remove runAsUser.
        runAsUser: 65534
        seccompProfile: {type: RuntimeDefault}
      initContainers:
      # Read-only. Findings fail the merge Job, not this one.
      - name: explain
        image: rollout-pin
        command: [/usr/local/bin/kubectl-rollout_pin]
        args:
        - explain
        - --all-namespaces
        - --shard=10
        - --fail-on=never
        - --report=configmap=/out/report.yaml
        env:
        # The reports belong to the Job, and are deleted with it.
        - name: JOB_NAME
          valueFrom: {fieldRef: {fieldPath: "metadata.labels['batch.kubernetes.io/job-name']"}}
        - name: JOB_UID
          valueFrom: {fieldRef: {fieldPath: "metadata.labels['batch.kubernetes.io/controller-uid']"}}
        resources:
          requests: {cpu: 100m, memory: 128Mi}
          limits: {memory: 1Gi}
        securityContext: &confined
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: out, mountPath: /out}
      containers:
      - name: apply
        image: kubectl
        command: [/bin/kubectl]
        args: [apply, --server-side, --force-conflicts, --field-manager=rollout-pin, --filename=/out]
        resources:
          requests: {cpu: 10m, memory: 64Mi}
          limits: {memory: 256Mi}
        securityContext: *confined
        volumeMounts:
        - {name: out, mountPath: /out, readOnly: true}
      volumes:
      - name: out
        emptyDir: {sizeLimit: 64Mi}
