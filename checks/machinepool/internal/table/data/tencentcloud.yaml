provider: tencentcloud
sources: [tencentcloudstack/tencentcloud]
majors: [1]
read: 1.83.25

resources:
- type: tencentcloud_as_scaling_group
  source: 1.83.25 tencentcloud/services/as/resource_tc_as_scaling_group.go
  kind: group
  size: {argument: desired_capacity, computed: true}
  bounds: {min: min_size, max: max_size}
  launches:
  - arguments: [configuration_id]
  # The provider changes the group alone; what the cloud does with members is not
  # in its source.
  rolls:
  - {arguments: [configuration_id], name: replacement of the instances, unverified: true}
  tags: [tags]
- type: tencentcloud_as_scaling_config
  source: 1.83.25 tencentcloud/services/as/resource_tc_as_scaling_config.go
  kind: launch
  payloads:
  - {argument: user_data, encoding: base64}
  images: [image_family, image_id]
  tags: [tags]
