# Fails the build if an object changes and its render version does not.
#
#   kustomize build --enable-alpha-plugins --enable-exec .
resources:
- node-config.yaml
validators:
- rollout-pin.yaml
