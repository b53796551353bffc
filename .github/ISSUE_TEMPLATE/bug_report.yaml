name: Wrong verdict or other bug
description: The plugin passes, blocks or explains something wrongly, or fails.
labels: [bug]
body:
- type: markdown
  attributes:
    value: |
      This issue will be public, so replace every secret in what you paste.
      If you have found a vulnerability, report it privately on the **Security** tab instead.
- type: input
  id: version
  attributes:
    label: Version
    description: The output of `kubectl rollout-pin version`.
  validations:
    required: true
- type: textarea
  id: command
  attributes:
    label: Command
    description: The command with all its flags, and your `.rollout-pin.yaml` if you have one.
    placeholder: kubectl rollout-pin check --base-ref main --require-approval
    render: shell
  validations:
    required: true
- type: textarea
  id: report
  attributes:
    label: Report
    description: The whole output, and the exit code. For `check` and `explain`, add `-o wide`.
    render: text
  validations:
    required: true
- type: textarea
  id: expected
  attributes:
    label: Expected answer
    description: What should the plugin have said? If you applied the change, say what happened to the machines.
  validations:
    required: true
- type: textarea
  id: input
  attributes:
    label: Input
    description: >-
      A small input that shows the problem, without secrets. For a verdict, give the manifests before and after
      the change, or link to a public commit. You can attach an archive.
  validations:
    required: true
- type: input
  id: components
  attributes:
    label: Other versions
    description: Those of Cluster API and its providers or of HyperShift, and of Flux or Argo CD, if they are involved.
