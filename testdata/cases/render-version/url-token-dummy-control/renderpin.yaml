apiVersion: rollout-pin.dev/v1alpha1
kind: RenderPin
metadata: {name: join}
spec:
  versionFrom: {value: 1}
  cases:
  - name: worker
    renders: [a.yaml, b.yaml]
pinned:
  version: 1
  fingerprint: sha256:d7a03bc160a2809661d0301aa5d2f8c6c1a784de74ff8c929047a08cf9ab5f85
  scripts: true
  documents:
    worker:
      ConfigMap/fleet/join: sha256:f1e054d834150ebc08038f74d4a5ff2574d6620d5f26bdef7e5730c76dd21ab8
