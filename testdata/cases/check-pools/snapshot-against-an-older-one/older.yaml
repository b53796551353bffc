---
apiVersion: v1
kind: ConfigMap
metadata:
  name: rollout-pin-desired
  labels:
    rollout-pin.dev/desired: "true"
data:
  desired-1.yaml: |
    ---
    apiVersion: bootstrap.cluster.x-k8s.io/v1alpha3
    kind: TalosConfigTemplate
    metadata:
        name: t
        namespace: d
        annotations:
            rollout-pin.dev/snapshot-format: "2"
    spec:
        template:
            spec:
                generateType: worker
                strategicPatches:
                    - "machine:\n  ca:\n    key: madeUpstrategicCAkey"
                    - "machine:\n  network:\n    interfaces:\n    - wireguard:\n        privateKey: madeUpwireguard"
                    - "rollout-pin.dev/left-out:4b52"
                    - "environment: [TS_AUTHKEY=madeUptailscale]"
                configPatches:
                    - {op: add, path: /machine/token, value: madeUpjsonpatchtoken}
                    - {op: add, path: /machine/ca, value: {key: madeUpjsonCA}}
