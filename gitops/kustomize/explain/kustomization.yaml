# Prints the state and the Secrets of each pool, and fails the build if one is broken.
#
#   kustomize build --enable-alpha-plugins --enable-exec .
resources:
- pool.yaml
validators:
- rollout-pin.yaml
