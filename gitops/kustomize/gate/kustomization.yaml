# Fails the build if it replaces or deletes machines of the previous build.
#
#   kustomize build --enable-alpha-plugins --enable-exec .
resources:
- ../cluster
- pools.yaml
validators:
- rollout-pin.yaml
