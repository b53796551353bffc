# Types that come with the runtimes or belong to no cloud.
provider: terraform
resources:
- type: terraform_data
  source: terraform 1.11.4 internal/builtin/providers/terraform
  replaces:
  - arguments: [triggers_replace]
  mirrors: {output: input}
- type: null_resource
  source: null 3.3.1 internal/provider/resource.go
  replaces:
  - arguments: [triggers]
- type: random_id
  source: random 3.9.0 internal/provider
  same: [random_string, random_password, random_pet, random_uuid, random_integer, random_shuffle]
  replaces:
  - arguments: ["*"]
- type: time_static
  source: time 0.14.0 internal/provider
  same: [time_sleep, time_offset]
  replaces:
  - arguments: [triggers]
  mayReplace: ["*"]
- type: time_rotating
  source: time 0.14.0 internal/provider
  replaces:
  - arguments: [triggers]
  mayReplace: ["*"]
  moves:
  - {what: a rotating timestamp, attributes: [id, rfc3339, rotation_rfc3339, unix]}
- type: tls_private_key
  source: tls 4.2.1 internal/provider/resource_private_key.go
  replaces:
  - arguments: ["*"]
- type: local_file
  source: local 2.9.0 internal/provider/resource_local_file.go
  same: [local_sensitive_file]
  replaces:
  - arguments: ["*"]

data:
- type: cloudinit_config
  source: cloudinit 2.4.0 internal/provider
  same: [template_cloudinit_config]
  reads: true
  payloads:
  - {argument: part.content, encoding: plain}
  renders: {attribute: rendered, base64: base64_encode, default: true}
- type: template_file
  source: template 2.2.0 template/datasource_template_file.go
  reads: true
  renders: {attribute: rendered}
- type: ct_config
  source: ct 0.14.0 internal/data_config.go
  same: [ignition_config]
  reads: true
  renders: {attribute: rendered}
- type: local_file
  source: local 2.9.0 internal/provider
  reads: true
- type: terraform_remote_state
  source: terraform 1.11.4 internal/builtin/providers/terraform
  reads: true
