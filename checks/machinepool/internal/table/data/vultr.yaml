provider: vultr
sources: [vultr/vultr]
majors: [2]
read: 2.32.0

resources:
- type: vultr_instance
  source: 2.32.0 vultr/resource_vultr_instance.go
  kind: machine
  replaces:
  - arguments: [region, app_id, image_id, os_id, snapshot_id, script_id, ipxe_chain_url, user_data, ssh_key_ids, hostname, reserved_ip_id, user_scheme, app_variables, disable_public_ipv4, vpc_only]
  mayReplace: [block_devices]
  payloads:
  - {argument: user_data, encoding: plain}
  tags: [tags]

- type: vultr_bare_metal_server
  source: 2.32.0 vultr/resource_vultr_bare_metal_server.go
  kind: machine
  replaces:
  - arguments: [region, plan, image_id, snapshot_id, script_id, persistent_pxe, enable_ipv6, user_data, ssh_key_ids, hostname, user_scheme, app_variables, mdisk_mode]
  mayReplace: [os_id, app_id]
  payloads:
  - {argument: user_data, encoding: plain}
  tags: [tags]
