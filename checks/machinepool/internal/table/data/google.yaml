provider: google
sources: [hashicorp/google, hashicorp/google-beta]
majors: [4, 5, 6, 7, 8]
# Read on the branch that version 8.0.0 was released from.
read: 8.0.0
# TERMINATED is a stopped machine here, but also what remains of one on its way
# out; leaving it out is no proof.
states:
- {running: RUNNING, live: [PROVISIONING, STAGING, SUSPENDING, SUSPENDED, REPAIRING]}

resources:
- type: google_compute_region_instance_group_manager
  source: 8.0.0 google/services/compute/resource_compute_region_instance_group_manager.go
  same: [google_compute_instance_group_manager]
  kind: group
  replaces:
  - arguments: [name, region, zone, project, base_instance_name, distribution_policy_zones, target_size_policy.mode]
  # Only the regional group is replaced for its description.
  mayReplace: [description, resource_policies.workload_policy, params]
  size: {argument: target_size, computed: true}
  scaling: {by: a google_compute_region_autoscaler or google_compute_autoscaler}
  waits: {argument: wait_for_instances, off: "false", default: "false"}
  updates:
  - attributes: [fingerprint, status]
  launches:
  - arguments: [version.instance_template, instance_template]
  payloads:
  - {argument: all_instances_config.metadata.user-data, encoding: plain, switchedBy: all_instances_config.metadata.user-data-encoding}
  - {argument: all_instances_config.metadata.startup-script, encoding: plain}
  - {argument: all_instances_config.metadata}
  rolls:
  - arguments: [version.instance_template, instance_template]
    name: proactive replacement of the instances
    at: update_policy
    rule: module/mig-policy
    needs:
    - {argument: update_policy.type, in: [PROACTIVE], default: OPPORTUNISTIC}
    - {argument: update_policy.most_disruptive_allowed_action, in: [REPLACE], default: REPLACE}
    # Compute Engine compares a member with the new template, and does no more than it must.
    spares:
      arguments: [name, name_prefix, description, metadata, metadata_startup_script, labels, tags]
      needs:
      - {argument: update_policy.minimal_action, in: [NONE, REFRESH, RESTART]}
      live:
      - {argument: update_policy.minimal_action, in: [NONE, REFRESH]}
      note: with minimal_action RESTART, a change to metadata, labels or tags restarts the instances instead of replacing them
  - arguments: [version.name]
    name: proactive update of the instances
    at: update_policy
    unverified: true
    needs:
    - {argument: update_policy.type, in: [PROACTIVE], default: OPPORTUNISTIC}
  - arguments: [all_instances_config]
    name: proactive replacement of the instances
    at: update_policy
    needs:
    - {argument: update_policy.type, in: [PROACTIVE], default: OPPORTUNISTIC}
    - {argument: update_policy.minimal_action, in: [REPLACE]}
    - {argument: update_policy.most_disruptive_allowed_action, in: [REPLACE], default: REPLACE}
  - arguments: [all_instances_config]
    name: proactive restart of the instances
    restart: true
    at: update_policy
    needs:
    - {argument: update_policy.type, in: [PROACTIVE], default: OPPORTUNISTIC}
    - {argument: update_policy.minimal_action, in: [RESTART]}
  launched:
  - what: instance
    tags:
    - {on: group, argument: all_instances_config.labels}
    - {on: launch, argument: labels}

- type: google_compute_region_instance_template
  source: 8.0.0 google/services/compute/resource_compute_region_instance_template.go
  same: [google_compute_instance_template]
  kind: launch
  replaces:
  - arguments: ["*"]
  named: {argument: name, prefix: name_prefix}
  payloads:
  - {argument: metadata.user-data, encoding: plain, switchedBy: metadata.user-data-encoding}
  - {argument: metadata.startup-script, encoding: plain}
  - {argument: metadata_startup_script, encoding: plain}
  - {argument: metadata}
  images: [disk.source_image]

- type: google_compute_region_autoscaler
  source: 8.0.0 google/services/compute/resource_compute_region_autoscaler.go
  same: [google_compute_autoscaler]
  kind: scaler
  target: target
  replaces:
  - arguments: [name, region, zone, project]
  bounds: {min: autoscaling_policy.min_replicas, max: autoscaling_policy.max_replicas}

- type: google_compute_instance
  source: 8.0.0 google/services/compute/resource_compute_instance.go
  kind: machine
  replaces:
  - arguments: [name, zone, project, boot_disk.initialize_params, boot_disk.source, metadata_startup_script, hostname, can_ip_forward]
  mayReplace: [boot_disk, scratch_disk, network_interface, min_cpu_platform, shielded_instance_config, confidential_instance_config, scheduling, guest_accelerator, machine_type, params, reservation_affinity, instance_encryption_key]
  updates:
  - attributes: [metadata_fingerprint, label_fingerprint, tags_fingerprint]
  payloads:
  - {argument: metadata.user-data, encoding: plain, switchedBy: metadata.user-data-encoding}
  - {argument: metadata.startup-script, encoding: plain}
  - {argument: metadata_startup_script, encoding: plain}
  - {argument: metadata}
  images: [boot_disk.initialize_params.image]
  tags: [labels]

# The arguments of node_config are those of node_config.go in version 6.
- type: google_container_node_pool
  source: 8.0.0 google/services/container/resource_container_node_pool.go
  kind: group
  service: {nodeLabels: node_config.labels}
  named: {argument: name, prefix: name_prefix}
  size: {argument: node_count, computed: true}
  bounds:
    min: autoscaling.min_node_count
    max: autoscaling.max_node_count
    or: {min: autoscaling.total_min_node_count, max: autoscaling.total_max_node_count}
  scaling:
    by: an autoscaling block
    anyOf: [{block: autoscaling}]
  replaces:
  - arguments:
    - name
    - name_prefix
    - cluster
    - location
    - project
    - initial_node_count
    - max_pods_per_node
    - placement_policy
    - queued_provisioning
    - network_config.pod_range
    - node_config.boot_disk_kms_key
    - node_config.ephemeral_storage_local_ssd_config
    - node_config.guest_accelerator
    - node_config.local_nvme_ssd_block_config
    - node_config.local_ssd_count
    - node_config.metadata
    - node_config.min_cpu_platform
    - node_config.oauth_scopes
    - node_config.preemptible
    - node_config.reservation_affinity
    - node_config.secondary_boot_disks
    - node_config.service_account
    - node_config.shielded_instance_config
    - node_config.spot
  # These are updated on running nodes, but replaced the pool in early releases.
  - arguments: [node_config.labels, node_config.tags]
    needs: [{until: 4}]
    unverified: true
  - arguments: [node_config.taint]
    needs: [{until: 5}]
    unverified: true
  rolls:
  - arguments: [version, node_config.machine_type, node_config.disk_type, node_config.disk_size_gb, node_config.image_type]
    name: node pool upgrade
  # Whether GKE recreates nodes for these is not in the provider's source.
  - name: node pool update
    unverified: true
    arguments:
    - network_config
    - node_config.advanced_machine_features
    - node_config.boot_disk
    - node_config.confidential_nodes
    - node_config.containerd_config
    - node_config.fast_socket
    - node_config.flex_start
    - node_config.gcfs_config
    - node_config.gvnic
    - node_config.kubelet_config
    - node_config.linux_node_config
    - node_config.logging_variant
    - node_config.max_run_duration
    - node_config.node_group
    - node_config.resource_labels
    - node_config.sandbox_config
    - node_config.sole_tenant_config
    - node_config.storage_pools
    - node_config.windows_node_config
    - node_config.workload_metadata_config

- type: google_storage_bucket_object
  source: 8.0.0 google/services/storage/resource_storage_bucket_object.go
  kind: store
  replaces:
  - arguments: [name, bucket, source, content_type, content_encoding, metadata]
  # A new text replaced the object until some version 5; since then it is updated.
  - arguments: [content]
    needs: [{until: 4}]
  - arguments: [content]
    needs: [{since: 5, until: 5}]
    unverified: true
  updates:
  - attributes: [md5hash, crc32c, generation, detect_md5hash]
- type: google_secret_manager_secret_version
  source: 8.0.0 google/services/secretmanager/resource_secret_manager_secret_version.go
  kind: store
  replaces:
  - arguments: [secret, secret_data, secret_data_wo_version]
  writeOnly: {secret_data_wo: secret_data_wo_version}
- type: google_secret_manager_secret
  source: 8.0.0 google/services/secretmanager/resource_secret_manager_secret.go
  replaces:
  - arguments: [secret_id, project]
  tags: [labels]
- type: google_storage_bucket
  source: 8.0.0 google/services/storage/resource_storage_bucket.go
  replaces:
  - arguments: [name, location, project]
  tags: [labels]
- type: google_compute_health_check
  source: 8.0.0 google/services/compute/resource_compute_health_check.go
  same: [google_compute_region_health_check]
  replaces:
  - arguments: [name, project, region]
- type: google_service_account
  source: 8.0.0 google/services/resourcemanager/resource_google_service_account.go
  replaces:
  - arguments: [account_id, project]

data:
- type: google_compute_image
  source: 8.0.0 google/services/compute/data_source_google_compute_image.go
  reads: true
  images: [name, family, filter]
  moves:
  - {what: the newest image, attributes: [id, self_link, name, image_id], with: family}
  - what: the newest image
    attributes: [id, self_link, name, image_id]
    needs:
    - {argument: most_recent, in: ["true"], default: "false"}
- type: google_compute_images
  source: 8.0.0 google/services/compute/data_source_google_compute_images.go
  reads: true
  images: [filter]
  moves:
  - {what: the list of images, attributes: [images]}
- type: google_compute_region_instance_group
  source: 8.0.0 google/services/compute/data_source_google_compute_region_instance_group.go
  same: [google_compute_instance_group]
  reads: true
  members:
    live: [PROVISIONING, STAGING, RUNNING, SUSPENDING, SUSPENDED, REPAIRING]
- type: google_compute_region_instance_group_manager
  source: 8.0.0 google/services/compute
  same: [google_compute_instance_group_manager, google_compute_instance_template, google_compute_region_instance_template, google_compute_instance]
  reads: true
- type: google_compute_zones
  source: 8.0.0 google/services/compute
  reads: true
  moves:
  - {what: the list of zones, attributes: [names]}
- type: google_container_engine_versions
  source: 8.0.0 google/services/container/data_source_google_container_engine_versions.go
  reads: true
  moves:
  - what: the newest Kubernetes release
    attributes: [latest_node_version, latest_master_version, valid_node_versions, valid_master_versions, default_cluster_version, release_channel_default_version, release_channel_latest_version]
- type: google_project
  source: 8.0.0 google/services/compute
  same: [google_client_config, google_compute_subnetwork, google_compute_network, google_compute_regions]
  reads: true
---
providerID: {prefix: "gce://", refused: "gce:///", form: "gce://PROJECT/ZONE/NAME"}
tagKeys: converted to lower case and with every character other than letters, digits and "-" replaced by "_"
inPlace: {update_policy.minimal_action: REFRESH}
platforms:
- types: [google_compute_region_instance_group_manager]
  name: "node-{n}"
  ending: "/{zone}/node-{n}"
  pattern: &id '^gce://[^/]+/[^/]+/[^/]+$'
  source: &source the project, zone and name in the link of each instance
  # STOPPING and TERMINATED are left out, because an instance that is being deleted has them too.
  states: &states {running: RUNNING, starting: STAGING, stopping: SUSPENDING, stopped: SUSPENDED}
  member: &member
    instance: "https://www.googleapis.com/compute/v1/projects/example/zones/{zone}/instances/node-{n}"
    status: "{state}"
  listings: &listings
  - {type: google_compute_region_instance_group}
  - {type: google_compute_instance_group, only: instance}
- types: [google_compute_instance_group_manager]
  name: "node-{n}"
  ending: "/node-{n}"
  pattern: *id
  source: *source
  states: *states
  member: *member
  listings: *listings
- types: [google_compute_instance]
  name: "/{name}"
  ending: "/{zone}/{name}"
  pattern: *id
  source: the project, zone and name of each instance
  states: *states
  member: {instance_id: "{n}", current_status: "{state}"}
