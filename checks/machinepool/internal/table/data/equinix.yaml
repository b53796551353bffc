provider: equinix
sources: [equinix/equinix]
# Version 5 has no machines any more.
majors: [1, 2, 3, 4]
read: 4.16.1

resources:
- type: equinix_metal_device
  source: 4.16.1 internal/resources/metal/device/resource.go
  kind: machine
  replaces:
  - arguments: [project_id, metro, facilities, plan, billing_cycle, hardware_reservation_id, project_ssh_key_ids, user_ssh_key_ids, storage]
  # Reinstalling takes the place of a replacement, and some changes can be allowed.
  - arguments: [operating_system]
    needs:
    - {argument: reinstall.enabled, in: ["false"], default: "false"}
  - arguments: [user_data, custom_data]
    needs:
    - {argument: reinstall.enabled, in: ["false"], default: "false"}
    - {without: behavior, unknown: true}
  rolls:
  - arguments: [operating_system, user_data, custom_data]
    name: reinstallation of the device
    at: reinstall
    needs:
    - {argument: reinstall.enabled, in: ["true"], default: "false"}
  payloads:
  - {argument: user_data, encoding: plain}
  tags: [tags]
