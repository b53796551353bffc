provider: vsphere
sources: [vmware/vsphere, hashicorp/vsphere]
majors: [1, 2]
read: 2.13.0

resources:
- type: vsphere_virtual_machine
  source: 2.13.0 vsphere/resource_vsphere_virtual_machine.go
  kind: machine
  replaces:
  - arguments: [clone, ovf_deploy, replace_trigger]
  mayReplace: [network_interface, disk]
  # The machine is switched off and on for new settings of the guest.
  rolls:
  - arguments: [extra_config]
    name: restart of the machine
    restart: true
    needs:
    - {argument: extra_config_reboot_required, in: ["true"], default: "true"}
  - {arguments: [vapp], name: restart of the machine, restart: true}
  # How the guest reads them depends on the keys.
  payloads:
  - {argument: extra_config}
  - {argument: vapp.properties}
  images: [clone.template_uuid]
  tags: [tags]

data:
- type: vsphere_virtual_machine
  source: 2.13.0 vsphere/data_source_vsphere_virtual_machine.go
  same: [vsphere_content_library_item]
  reads: true
  images: [name]
---
providerID: {prefix: "vsphere://", refused: "vsphere:///", form: "vsphere://UUID"}
platforms:
- types: [vsphere_virtual_machine]
  name: &uuid "00000000-0000-4000-8000-{n}"
  ending: *uuid
  pattern: '^vsphere://[0-9a-f-]+$'
  source: the uuid of each machine
  states: {running: "on", stopped: "off"}
  member: {id: *uuid, uuid: *uuid, power_state: "{state}"}
