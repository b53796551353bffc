provider: exoscale
sources: [exoscale/exoscale]
majors: [0]
read: 0.70.0

resources:
- type: exoscale_instance_pool
  source: 0.70.0 pkg/resources/instance_pool/resource.go
  kind: group
  size: {argument: size}
  replaces:
  - arguments: [zone]
  payloads:
  - {argument: user_data, encoding: either}
  # The provider changes the pool alone; what the cloud does with members is not
  # in its source.
  rolls:
  - {arguments: [template_id, user_data, instance_type, disk_size], name: replacement of the instances, unverified: true}
  tags: [labels]
