# Fails the build if a machine pool module breaks its contract.
#
#   kustomize build --enable-alpha-plugins --enable-exec .
resources:
- ../cluster
# The ConfigMap also reaches a function in a container. local-config keeps it out of the output.
configMapGenerator:
- name: pool-module
  files:
  - module/main.tf
  - module/variables.tf
  options:
    annotations:
      config.kubernetes.io/local-config: "true"
validators:
- rollout-pin.yaml
