provider: alicloud
sources: [aliyun/alicloud, hashicorp/alicloud]
majors: [1]
read: 1.289.0

resources:
# A configuration names its group, not the other way round.
- type: alicloud_ess_scaling_group
  source: 1.289.0 alicloud/resource_alicloud_ess_scaling_group.go
  kind: group
  unverified: true
  size: {argument: desired_capacity}
  bounds: {min: min_size, max: max_size}
  replaces:
  - arguments: [group_type, multi_az_policy, container_group_id, instance_id]
  tags: [tags]
- type: alicloud_ess_scaling_configuration
  source: 1.289.0 alicloud/resource_alicloud_ess_scaling_configuration.go
  kind: launch
  unverified: true
  replaces:
  - arguments: [scaling_group_id, security_enhancement_strategy, password, kms_encrypted_password]
  payloads:
  - {argument: user_data, encoding: plain}
  tags: [tags]
