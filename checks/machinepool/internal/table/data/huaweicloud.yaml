provider: huaweicloud
sources: [huaweicloud/huaweicloud]
majors: [1]
read: 1.97.1

resources:
- type: huaweicloud_as_group
  source: 1.97.1 huaweicloud/services/as/resource_huaweicloud_as_group.go
  kind: group
  size: {argument: desire_instance_number, computed: true}
  bounds: {min: min_instance_number, max: max_instance_number}
  replaces:
  - arguments: [region, vpc_id]
  launches:
  - arguments: [scaling_configuration_id]
  # The provider changes the group alone; what the cloud does with members is not
  # in its source.
  rolls:
  - {arguments: [scaling_configuration_id], name: replacement of the instances, unverified: true}
  tags: [tags]
- type: huaweicloud_as_configuration
  source: 1.97.1 huaweicloud/services/as/resource_huaweicloud_as_configuration.go
  kind: launch
  replaces:
  - arguments: [region, scaling_configuration_name, instance_config.user_data, instance_config.flavor, instance_config.key_name, instance_config.security_group_ids, instance_config.disk, instance_config.personality, instance_config.public_ip, instance_config.instance_id]
  mayReplace: [instance_config]
  payloads:
  - {argument: instance_config.user_data, encoding: either}
