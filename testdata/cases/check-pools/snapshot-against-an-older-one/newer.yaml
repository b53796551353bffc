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
            rollout-pin.dev/snapshot-arguments: '{"spec.template.spec.strategicPatches[0]":[{"machine":{}}],"spec.template.spec.strategicPatches[1]":[{"machine":{}}],"spec.template.spec.strategicPatches[2]":[{"machine":{}}],"spec.template.spec.strategicPatches[3]":[{}]}'
            rollout-pin.dev/snapshot-format: "2"
    spec:
        template:
            spec:
                generateType: worker
                strategicPatches:
                    - "rollout-pin.dev/left-out:534b"
                    - "rollout-pin.dev/left-out:0e5f"
                    - "rollout-pin.dev/left-out:4b52"
                    - "rollout-pin.dev/left-out:0310"
                configPatches:
                    - {op: 'rollout-pin.dev/left-out:00f5', path: 'rollout-pin.dev/left-out:1ec8', value: 'rollout-pin.dev/left-out:4cbd'}
                    - {op: 'rollout-pin.dev/left-out:1ba7', path: 'rollout-pin.dev/left-out:05ae', value: {key: 'rollout-pin.dev/left-out:e24f'}}
