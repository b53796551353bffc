provider: scaleway
sources: [scaleway/scaleway]
majors: [2]
read: 2.81.0

resources:
- type: scaleway_instance_server
  source: 2.81.0 internal/services/instance/server.go
  kind: machine
  replaces:
  - arguments: [root_volume.volume_type]
  mayReplace: [image, type, root_volume, zone, project_id]
  # New user data is stored without a restart.
  payloads:
  - {argument: user_data}
  - {argument: cloud_init}
  tags: [tags]
