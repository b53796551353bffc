provider: linode
sources: [linode/linode]
majors: [1, 2, 3]
read: 3.13.0

resources:
- type: linode_instance
  source: 3.13.0 linode/instance/schema_resource.go
  kind: machine
  replaces:
  - arguments: [image, backup_id, stackscript_id, stackscript_data, metadata.user_data, authorized_keys, authorized_users, firewall_id, disk_encryption, interface_generation, network_helper]
  mayReplace: [disk, config, interface, ipv4, amd_sev, placement_group]
  payloads:
  - {argument: metadata.user_data, encoding: base64}
  tags: [tags]
---
providerID: {prefix: "linode://", refused: "linode:///", form: "linode://INSTANCE"}
platforms:
- types: [linode_instance]
  name: "{n}"
  ending: "linode://{n}"
  pattern: '^linode://\d+$'
  source: the id of each instance
  states: {running: running, starting: booting, stopping: shutting_down, stopped: offline}
  member: {id: "{n}", status: "{state}"}
