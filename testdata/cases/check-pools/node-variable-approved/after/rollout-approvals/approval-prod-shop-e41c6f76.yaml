# Written by kubectl rollout-pin approve.
apiVersion: v1
kind: ConfigMap
metadata:
  name: approval-prod-shop-e41c6f76
  namespace: "prod"
  labels:
    rollout-pin.dev/approval: v1
data:
  approvals: |
    - subject: MachineDeployment/prod/web
      action: replace
      reason: another zone
      generation: 1
      digest: 6ed3b05be57a7c7d3d9f1ad1f9c8f4c1
      sources:
        - object: AWSMachineTemplate/prod/web
          digest: 332dedbb87b0e394e120e1876bd640af
        - object: KubeadmConfigTemplate/prod/web
          digest: 846805db3f4f8f552cbe4e513276c663
          references:
            - field: spec.template.spec.joinConfiguration.nodeRegistration.name
              digest: 8680ff0db944565eaed102a1882e6e1f
              template: da55c292286e655c6b86e9637101672f
        - object: MachineDeployment/prod/web
          digest: daf598c7e179c6ab6ee976c0539be921
