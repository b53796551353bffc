provider: digitalocean
sources: [digitalocean/digitalocean]
majors: [2]
read: 2.99.1

resources:
- type: digitalocean_droplet
  source: 2.99.1 digitalocean/droplet/resource_droplet.go
  kind: machine
  replaces:
  - arguments: [image, region, user_data, ssh_keys, vpc_uuid, monitoring, droplet_agent, public_networking, gpu_partition_mode]
  payloads:
  - {argument: user_data}
  tags: [tags]
---
providerID: {prefix: "digitalocean://", refused: "digitalocean:///", form: "digitalocean://DROPLET"}
platforms:
- types: [digitalocean_droplet]
  name: "{n}"
  ending: "digitalocean://{n}"
  pattern: '^digitalocean://\d+$'
  source: the id of each droplet
  states: {running: active, starting: new, stopped: "off"}
  member: {id: "{n}", status: "{state}"}
