apiVersion: rollout-pin.dev/v1alpha1
entries:
- fingerprint: abbfdbc0e613c02be1f575d3021fd7d6
  object:
    apiVersion: hypershift.openshift.io/v1beta1
    kind: NodePool
    name: workers
    namespace: fleet
  rule: rollout/not-known
kind: Baseline
