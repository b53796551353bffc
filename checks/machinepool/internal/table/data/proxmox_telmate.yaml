# Another provider with the same local name.
provider: proxmox
sources: [Telmate/proxmox]
majors: [2]
read: 2.9.14

resources:
- type: proxmox_vm_qemu
  source: 2.9.14 proxmox/resource_vm_qemu.go
  kind: machine
  replaces:
  - arguments: [clone, full_clone, iso, pxe, vmid, cicustom, os_network_config, ssh_user, force_recreate_on_change_of]
  payloads:
  - {argument: cicustom}
  tags: [tags]
