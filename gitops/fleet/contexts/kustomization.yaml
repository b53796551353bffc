# Covers several management clusters. The shards divide the contexts of a kubeconfig
# that is stored in a Secret:
#
#   kubectl create secret generic rollout-pin-clusters -n clusters --from-file=kubeconfig
#
# The kubeconfig must work inside a pod, and each context's user needs the role in
# gitops/rbac/explain.yaml. List the contexts below, and give the number of shards in both
# completions and --shard. One shard per cluster works well. Then apply this folder in the
# place of ../cluster.
resources:
- ../cluster
patches:
- target: {kind: Job, name: rollout-pin-fleet$}
  patch: |
    - {op: replace, path: /spec/completions, value: 3}
    - {op: replace, path: /spec/template/spec/initContainers/0/args/2, value: --shard=3}
    - {op: add, path: /spec/template/spec/initContainers/0/args/-, value: "--contexts=east,north,west"}
    - {op: add, path: /spec/template/spec/initContainers/0/env/-, value: {name: KUBECONFIG, value: /clusters/kubeconfig}}
    - {op: add, path: /spec/template/spec/initContainers/0/volumeMounts/-, value: {name: clusters, mountPath: /clusters, readOnly: true}}
    - {op: add, path: /spec/template/spec/volumes/-, value: {name: clusters, secret: {secretName: rollout-pin-clusters, defaultMode: 0444}}}
