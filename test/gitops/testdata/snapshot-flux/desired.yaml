{REPLACED-BY-CI: see kustomization.yaml. This is no YAML on purpose: a preflight that nobody feeds must fail, and not find that there is nothing to check.
