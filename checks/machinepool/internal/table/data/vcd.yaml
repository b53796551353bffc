provider: vcd
sources: [vmware/vcd]
majors: [3]
read: 3.14.1

resources:
- type: vcd_vapp_vm
  source: 3.14.1 vcd/resource_vcd_vapp_vm.go
  kind: machine
  replaces:
  - arguments: [vapp_name, name, org, vdc, template_name, vapp_template_id, vm_name_in_template, copy_from_vm_id, consolidate_disks_on_create]
  mayReplace: [override_template_disk]
  # New properties are stored without a restart.
  payloads:
  - {argument: guest_properties}
