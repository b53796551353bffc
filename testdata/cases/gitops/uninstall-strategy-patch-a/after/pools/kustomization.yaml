resources: [web.yaml]
patches:
- target: {kind: HelmRelease}
  patch: |
    - {op: add, path: /spec/upgrade, value: {remediation: {remediateLastFailure: true, strategy: uninstall}}}
