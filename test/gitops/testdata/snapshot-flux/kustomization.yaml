# Lies at ./preflight of the repository. CI renders desired.yaml anew with every change:
#
#   kubectl rollout-pin snapshot -f clusters/ --revision "" -o yaml > preflight/desired.yaml
#
# The name of the ConfigMap ends with a checksum of it. So the Job that mounts it changes
# with the desired state, and Flux runs it again; a finished Job would stay as it is.
namespace: clusters
configMapGenerator:
- name: rollout-pin-desired
  files: [desired.yaml]
resources:
- serviceaccount.yaml
- rbac.yaml
- job.yaml
images:
- name: rollout-pin
  newName: registry.example.com/rollout-pin
  newTag: v0.1.0
