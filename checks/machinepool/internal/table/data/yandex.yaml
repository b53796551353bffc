provider: yandex
sources: [yandex-cloud/yandex]
majors: [0]
read: 0.222.0

resources:
- type: yandex_compute_instance_group
  source: 0.222.0 yandex/resource_yandex_compute_instance_group.go
  kind: group
  size: {argument: scale_policy.fixed_scale.size}
  bounds: {min: scale_policy.auto_scale.min_zone_size, max: scale_policy.auto_scale.max_size}
  replaces:
  - arguments: [folder_id, load_balancer, application_load_balancer, instance_template.resources.gpus]
  payloads:
  - {argument: instance_template.metadata.user-data, encoding: plain}
  rolls:
  # The cloud documents this in "Rules for updating instance groups".
  - arguments: [instance_template.metadata]
    name: restart of the instances
    restart: true
    at: deploy_policy
    needs:
    - {argument: deploy_policy.strategy, in: [proactive], default: proactive}
  # Whether a deployment restarts or replaces a member depends on what changes.
  - arguments: [instance_template]
    name: deployment to the instances
    at: deploy_policy
    unverified: true
    needs:
    - {argument: deploy_policy.strategy, in: [proactive], default: proactive}
  tags: [labels]
