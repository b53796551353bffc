# A PreSync hook that checks the desired state against the live one. Include this
# folder in the application, together with the ConfigMap that CI renders:
#
#   kubectl rollout-pin snapshot -f rendered/ \
#     --annotation argocd.argoproj.io/hook=PreSync \
#     --annotation argocd.argoproj.io/sync-wave=-2 \
#     --annotation argocd.argoproj.io/hook-delete-policy=BeforeHookCreation \
#     > rollout-pin-desired.yaml
#
# The hook runs in the namespace of the application.
resources:
- serviceaccount.yaml
- rbac.yaml
- job.yaml
images:
- name: rollout-pin
  newName: registry.example.com/rollout-pin
  newTag: v0.1.0
