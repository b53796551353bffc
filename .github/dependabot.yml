version: 2
updates:
# After an update, run hack/align.sh to give the modules below hack the same versions.
- package-ecosystem: gomod
  directory: /
  schedule: {interval: weekly}
  groups:
    # These modules compile only with matching versions of each other.
    kubernetes:
      patterns: ["k8s.io/*", "sigs.k8s.io/*"]
- package-ecosystem: github-actions
  directory: /
  schedule: {interval: weekly}
  groups:
    actions:
      patterns: ["*"]
