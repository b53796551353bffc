provider: proxmox
sources: [bpg/proxmox]
majors: [0]
read: 0.111.1

resources:
- type: proxmox_virtual_environment_vm
  source: 0.111.1 proxmoxtf/resource/vm/vm.go
  kind: machine
  replaces:
  - arguments: [clone, initialization.user_data_file_id, initialization.vendor_data_file_id, initialization.network_data_file_id, initialization.meta_data_file_id, initialization.type]
  # A node can be left by migration, and a disk can grow.
  mayReplace: [node_name, vm_id, disk, tpm_state, efi_disk, amd_sev]
  payloads:
  - {argument: initialization.user_data_file_id}
  tags: [tags]

- type: proxmox_virtual_environment_file
  source: 0.111.1 proxmoxtf/resource/file.go
  kind: store
  replaces:
  - arguments: [content_type, datastore_id, node_name, source_file, source_raw]
