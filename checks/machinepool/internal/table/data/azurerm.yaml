provider: azurerm
sources: [hashicorp/azurerm]
majors: [3, 4, 5]
read: 5.2.0
states:
- {running: VM running, live: [VM starting, VM stopped, VM deallocated]}
- {running: running, live: [starting, stopped, deallocated]}
- {running: PowerState/running, live: [PowerState/starting, PowerState/stopped, PowerState/deallocated]}

resources:
- type: azurerm_linux_virtual_machine_scale_set
  source: 5.2.0 internal/services/compute/linux_virtual_machine_scale_set_resource.go
  same: [azurerm_windows_virtual_machine_scale_set]
  kind: group
  replaces:
  - arguments:
    - name
    - location
    - resource_group_name
    - computer_name_prefix
    - admin_username
    - priority
    - eviction_policy
    - secure_boot_enabled
    - vtpm_enabled
    - os_disk.storage_account_type
    - os_disk.diff_disk_settings
    - edge_zone
    - platform_fault_domain_count
    - proximity_placement_group_id
    - capacity_reservation_group_id
    - plan
    - upgrade_mode
    - provision_vm_agent
    - admin_password
    - extension_operations_enabled
    - host_group_id
    - zone_balance
  - arguments: [source_image_reference.publisher, source_image_reference.offer]
    needs: [{until: 3}]
  - arguments: [source_image_reference.publisher, source_image_reference.offer]
    needs: [{since: 4, until: 4}]
    unverified: true
  - arguments: [zones]
    needs: [{until: 3}]
  # Zones can be added in place since some version 4, but not taken away.
  - arguments: [zones]
    needs: [{since: 4}]
    unverified: true
  mayReplace: [additional_capabilities, rolling_upgrade_policy, gallery_application, spot_restore, single_placement_group, os_disk, data_disk, network_interface]
  size: {argument: instances}
  scaling: {by: an azurerm_monitor_autoscale_setting}
  payloads:
  - {argument: custom_data, encoding: base64}
  - {argument: user_data, encoding: base64}
  - {argument: extension}
  images: [source_image_id, source_image_reference.sku, source_image_reference.version]
  tags: [tags]
  rolls:
  - arguments: [custom_data, user_data, source_image_id, source_image_reference, sku, os_disk, data_disk, extension, extensions_time_budget, boot_diagnostics]
    name: reimage of the instances
    at: upgrade_mode
    rule: module/azure-features
    needs:
    - {argument: upgrade_mode, in: [Manual], default: Manual}
    - {feature: virtual_machine_scale_set.roll_instances_when_required, default: "true"}
    - {feature: virtual_machine_scale_set.reimage_on_manual_upgrade, default: "true", unknown: true}
  - arguments: [user_data, source_image_id, source_image_reference, sku]
    name: upgrade of the instances
    at: upgrade_mode
    needs:
    - {argument: upgrade_mode, in: [Automatic, Rolling], default: Manual}
  # New custom data reaches an instance only when that is reimaged, which these modes are not known to do.
  - arguments: [custom_data, extension, network_interface, os_disk, data_disk, boot_diagnostics, admin_ssh_key, secret, extensions_time_budget]
    name: update of the instances
    at: upgrade_mode
    unverified: true
    needs:
    - {argument: upgrade_mode, in: [Automatic, Rolling], default: Manual}
  # Both automatic_ blocks are updated in place. Upgrades of the system that are
  # switched on reach members as soon as there is a newer image. Until version 4
  # the argument was enable_automatic_os_upgrade.
  - arguments: [automatic_os_upgrade_policy.automatic_os_upgrade_enabled, automatic_os_upgrade_policy.enable_automatic_os_upgrade]
    name: upgrade of the instances to a newer image
    at: automatic_os_upgrade_policy
    unverified: true
    needs:
    - {argument: upgrade_mode, in: [Automatic, Rolling], default: Manual}
  launched:
  - what: instance
    tags:
    - {on: group, argument: tags}

- type: azurerm_orchestrated_virtual_machine_scale_set
  source: 5.2.0 internal/services/compute/orchestrated_virtual_machine_scale_set_resource.go
  kind: group
  size: {argument: instances, computed: true}
  scaling: {by: an azurerm_monitor_autoscale_setting}
  replaces:
  - arguments:
    - name
    - location
    - resource_group_name
    - platform_fault_domain_count
    - priority
    - eviction_policy
    - plan
    - proximity_placement_group_id
    - capacity_reservation_group_id
    - extension_operations_enabled
    - source_image_reference.publisher
    - source_image_reference.offer
    - upgrade_mode
    - zone_balance
    - os_disk.storage_account_type
    - os_disk.diff_disk_settings
  mayReplace: [zones, os_disk, data_disk, network_interface, os_profile.linux_configuration, os_profile.windows_configuration, additional_capabilities, rolling_upgrade_policy]
  # The provider itself never upgrades the members of these sets.
  rolls:
  - arguments: [os_profile, user_data_base64, source_image_id, source_image_reference, sku_name, extension, network_interface, os_disk, data_disk]
    name: upgrade of the instances
    at: upgrade_mode
    unverified: true
    needs:
    - {argument: upgrade_mode, in: [Automatic, Rolling], default: Manual}
  payloads:
  - {argument: os_profile.custom_data, encoding: base64}
  - {argument: user_data_base64, encoding: base64}
  - {argument: extension}
  images: [source_image_id]
  tags: [tags]

- type: azurerm_monitor_autoscale_setting
  source: 5.2.0 internal/services/monitor/monitor_autoscale_setting_resource.go
  kind: scaler
  target: target_resource_id
  replaces:
  - arguments: [name, resource_group_name, location, target_resource_id]
  bounds: {min: profile.capacity.minimum, max: profile.capacity.maximum}
  tags: [tags]

- type: azurerm_linux_virtual_machine
  source: 5.2.0 internal/services/compute/linux_virtual_machine_resource.go
  same: [azurerm_windows_virtual_machine]
  kind: machine
  replaces:
  - arguments: [name, location, resource_group_name, custom_data, source_image_id, source_image_reference, computer_name, admin_username, admin_password, zone, availability_set_id, admin_ssh_key, priority, eviction_policy, edge_zone, plan, secure_boot_enabled, vtpm_enabled, platform_fault_domain, disable_password_authentication, provision_vm_agent]
  mayReplace: [os_disk, virtual_machine_scale_set_id]
  payloads:
  - {argument: custom_data, encoding: base64}
  - {argument: user_data, encoding: base64}
  images: [source_image_id, source_image_reference.sku, source_image_reference.version]
  tags: [tags]

- type: azurerm_kubernetes_cluster_node_pool
  source: 5.2.0 internal/services/containers/kubernetes_cluster_node_pool_resource.go
  kind: group
  service: {nodeLabels: node_labels}
  size: {argument: node_count, computed: true}
  bounds: {min: min_count, max: max_count}
  scaling:
    by: auto_scaling_enabled
    anyOf:
    - {argument: auto_scaling_enabled, in: ["true"], default: "false"}
    - {argument: enable_auto_scaling, in: ["true"], default: "false"}
  replaces:
  - arguments:
    - name
    - kubernetes_cluster_id
    - host_group_id
    - capacity_reservation_group_id
    - eviction_policy
    - gpu_instance
    - gpu_driver
    - node_public_ip_prefix_id
    - os_type
    - priority
    - proximity_placement_group_id
    - spot_max_price
    - windows_profile
  - arguments: [node_taints]
    needs: [{until: 3}]
    unverified: true
  mayReplace: [os_sku, upgrade_settings.drain_timeout_in_minutes, upgrade_settings.undrainable_node_behavior]
  rolls:
  - {arguments: [orchestrator_version], name: node pool upgrade}
  # The provider deletes the pool and creates it again, with a temporary pool in
  # between. The two enable_ arguments are the names of version 3.
  - name: rotation of the node pool
    arguments:
    - fips_enabled
    - host_encryption_enabled
    - enable_host_encryption
    - kubelet_config
    - kubelet_disk_type
    - linux_os_config
    - max_pods
    - node_public_ip_enabled
    - enable_node_public_ip
    - os_disk_size_gb
    - os_disk_type
    - pod_subnet_id
    - snapshot_id
    - ultra_ssd_enabled
    - vm_size
    - vnet_subnet_id
    - zones
  tags: [tags]

- type: azurerm_storage_blob
  source: 5.2.0 internal/services/storage/storage_blob_resource.go
  kind: store
  replaces:
  - arguments: [name, storage_account_name, storage_container_name, storage_container_id, type, source, source_content, source_uri, content_md5]
- type: azurerm_key_vault_secret
  source: 5.2.0 internal/services/keyvault/key_vault_secret_resource.go
  kind: store
  replaces:
  - arguments: [name, key_vault_id]
  updates:
  - attributes: [id, version, resource_id]
  writeOnly: {value_wo: value_wo_version}
  tags: [tags]
- type: azurerm_user_assigned_identity
  source: 5.2.0 internal/services
  same: [azurerm_public_ip, azurerm_lb, azurerm_network_security_group, azurerm_storage_account, azurerm_application_security_group]
  replaces:
  - arguments: [name, location, resource_group_name]
  mayReplace: ["*"]
  tags: [tags]

data:
- type: azurerm_image
  source: 5.2.0 internal/services/compute/image_data_source.go
  reads: true
  images: [name, name_regex]
  moves:
  - {what: the newest image, attributes: [id, name], with: name_regex}
- type: azurerm_shared_image_version
  source: 5.2.0 internal/services/compute/shared_image_version_data_source.go
  reads: true
  images: [name, image_name]
  moves:
  - what: the newest image
    attributes: [id, managed_image_id]
    needs:
    - {argument: name, in: [latest, recent]}
- type: azurerm_shared_image
  source: 5.2.0 internal/services/compute/shared_image_data_source.go
  reads: true
  images: [name]
- type: azurerm_platform_image
  source: 5.2.0 internal/services/compute/platform_image_data_source.go
  reads: true
  images: [sku, version]
  moves:
  - {what: the newest image, attributes: [id, version], without: version}
- type: azurerm_kubernetes_service_versions
  source: 5.2.0 internal/services/containers/kubernetes_service_versions_data_source.go
  reads: true
  moves:
  - {what: the newest Kubernetes release, attributes: [latest_version, default_version, versions]}
- type: azurerm_virtual_machine_scale_set
  source: 5.2.0 internal/services/compute/virtual_machine_scale_set_data_source.go
  reads: true
  members:
    live: [VM running, VM starting, VM stopped, VM deallocated]
- type: azurerm_client_config
  source: 5.2.0 internal/services
  same: [azurerm_subscription, azurerm_resource_group, azurerm_subnet, azurerm_virtual_network]
  reads: true
---
providerID: {prefix: "azure://", form: "azure:///subscriptions/.../virtualMachineScaleSets/SET/virtualMachines/N"}
tagKeys: with "/" replaced by "_" in the keys
inPlace: {upgrade_mode: Manual}
platforms:
- types: [azurerm_linux_virtual_machine_scale_set, azurerm_windows_virtual_machine_scale_set]
  name: "/{n}"
  ending: "/virtualMachines/{n}"
  pattern: '^azure:///subscriptions/[^/]+/resourceGroups/[^/]+/providers/Microsoft\.Compute/virtualMachineScaleSets/[^/]+/virtualMachines/\d+$'
  source: the id of the scale set and the instance_id of each instance
  states: {running: running, starting: starting, stopping: stopping, stopped: deallocated}
  group:
    id: "/subscriptions/example/resourceGroups/example/providers/Microsoft.Compute/virtualMachineScaleSets/{name}"
  member:
    instance_id: "{n}"
    name: "set_{n}"
    computer_name: "host{n}"
    virtual_machine_id: "00000000-0000-0000-0000-00000000{n}"
    zone: "{zone}"
    power_state: "{state}"
    private_ip_address: "{address}"
    latest_model_applied: "{current}"
  listings:
  - {type: azurerm_virtual_machine_scale_set}
- types: [azurerm_linux_virtual_machine, azurerm_windows_virtual_machine]
  name: "/{name}"
  ending: "/virtualMachines/{name}"
  pattern: '^azure:///subscriptions/[^/]+/resourceGroups/[^/]+/providers/Microsoft\.Compute/virtualMachines/[^/]+$'
  source: the id of each machine, after azure://
  member:
    id: "/subscriptions/example/resourceGroups/example/providers/Microsoft.Compute/virtualMachines/{name}"
    virtual_machine_id: "00000000-0000-0000-0000-{n}"
