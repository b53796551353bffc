# Recommended: a validator fails the build on an error, and also if a flag is missing.
# Only CI may build this overlay: Flux runs no plugins.
#
#   kustomize build --enable-alpha-plugins --enable-exec .
resources:
- ../cluster
validators:
- rollout-pin.yaml
