provider: ibm
sources: [IBM-Cloud/ibm]
majors: [1, 2]
read: 2.5.0

resources:
- type: ibm_is_instance_group
  source: 2.5.0 ibm/service/vpc/resource_ibm_is_instance_group.go
  kind: group
  size: {argument: instance_count}
  launches:
  - arguments: [instance_template]
  # The provider changes the group alone; what the cloud does with members is not
  # in its source.
  rolls:
  - {arguments: [instance_template], name: replacement of the instances, unverified: true}
  tags: [tags]

- type: ibm_is_instance_template
  source: 2.5.0 ibm/service/vpc/resource_ibm_is_instance_template.go
  kind: launch
  replaces:
  - arguments: [user_data, image, vpc, zone, profile, resource_group, volume_attachments, primary_network_attachment, network_attachments, placement_group, dedicated_host, dedicated_host_group, default_trusted_profile_target]
  mayReplace: [primary_network_interface, network_interfaces, catalog_offering, metadata_service, availability_policy]
  payloads:
  - {argument: user_data, encoding: plain}
  images: [image]

- type: ibm_is_instance_group_manager
  source: 2.5.0 ibm/service/vpc/resource_ibm_is_instance_group_manager.go
  kind: scaler
  target: instance_group
  replaces:
  - arguments: [manager_type]
  bounds: {min: min_membership_count, max: max_membership_count}

- type: ibm_is_instance
  source: 2.5.0 ibm/service/vpc/resource_ibm_is_instance.go
  kind: machine
  replaces:
  - arguments: [user_data, image, vpc, zone, instance_template, resource_group, placement_group, default_trusted_profile_target]
  mayReplace: [primary_network_interface, network_interfaces, primary_network_attachment, catalog_offering, boot_volume]
  payloads:
  - {argument: user_data, encoding: plain}
  images: [image]
  tags: [tags]
