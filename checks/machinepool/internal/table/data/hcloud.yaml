provider: hcloud
sources: [hetznercloud/hcloud]
majors: [1]
read: 1.68.0

resources:
- type: hcloud_server
  source: 1.68.0 internal/server/resource.go
  kind: machine
  replaces:
  - arguments: [image, location, user_data, ssh_keys]
  payloads:
  - {argument: user_data, encoding: either}
  images: [image]
  tags: [labels]

data:
- type: hcloud_image
  source: 1.68.0 internal/image/data_source.go
  same: [hcloud_images]
  reads: true
  images: [name, with_selector]
  moves:
  - what: the newest image
    attributes: [id]
    needs:
    - {argument: most_recent, in: ["true"], default: "false"}
    with: with_selector
---
providerID: {prefix: "hcloud://", refused: "hcloud:///", form: "hcloud://SERVER"}
platforms:
- types: [hcloud_server]
  name: "{n}"
  ending: "hcloud://{n}"
  pattern: '^hcloud://\d+$'
  source: the id of each server
  states: {running: running, starting: starting, stopping: stopping, stopped: "off"}
  member: {id: "{n}", status: "{state}", ipv4_address: "{address}"}
