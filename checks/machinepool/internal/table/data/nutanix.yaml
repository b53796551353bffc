provider: nutanix
sources: [nutanix/nutanix]
majors: [1, 2]
read: 2.4.2

resources:
- type: nutanix_virtual_machine
  source: 2.4.2 nutanix/services/vmm/resource_nutanix_virtual_machine.go
  kind: machine
  replaces:
  - arguments: [boot_type, guest_customization_cloud_init_user_data, guest_customization_cloud_init_meta_data, guest_customization_sysprep, guest_customization_sysprep_custom_key_values]
  mayReplace: [serial_port_list]
  payloads:
  - {argument: guest_customization_cloud_init_user_data, encoding: base64}

- type: nutanix_virtual_machine_v2
  source: 2.4.2 nutanix/services/vmmv2/resource_nutanix_virtual_machine_v2.go
  kind: machine
  # Only adding or removing the block replaces the machine. For an edit inside it,
  # the provider switches the machine off and on.
  rolls:
  - {arguments: [guest_customization], name: restart of the machine, restart: true}
  payloads:
  - {argument: guest_customization.config.cloud_init.cloud_init_script.user_data.value, encoding: base64}
