resources: [w.yaml]
patches:
- target: {kind: ManifestWork}
  patch: |
    - {op: replace, path: /spec/workload/manifests/1/spec/values/version, value: v1.33.6}
