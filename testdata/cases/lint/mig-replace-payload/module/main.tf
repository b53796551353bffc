terraform {
  required_version = ">= 1.5.0"

  required_providers {
    google = {
      source  = "hashicorp/google"
      version = "~> 6.10"
    }
  }
}

variable "machine_type" {
  type    = string
  default = "e2-standard-4"
}

locals {
  pool_name = "${var.captf_object.namespace}-${var.machinepool_name}"
  semver    = var.kubernetes_version == null ? null : trimprefix(split("+", var.kubernetes_version)[0], "v")
  image     = local.semver == null ? "family/capi-node" : "capi-node-v${replace(local.semver, ".", "-")}"
  zones     = sort(length(var.failure_domains) > 0 ? var.failure_domains : var.cluster_failure_domains)
  labels    = { for k, v in var.captf_tags : replace(replace(lower(k), ".", "-"), "/", "_") => replace(lower(v), "/[^a-z0-9_-]/", "_") }

  node_labels = { for k, v in var.node_labels : k => v if !can(regex("(^|[.])(kubernetes|k8s)[.]io/", k)) }

  user_data = var.bootstrap_format == "cloud-config" ? base64encode(templatefile("${path.module}/templates/user-data.mime.tftpl", {
    payload      = var.bootstrap_data
    payload_type = startswith(var.bootstrap_data, "H4sI") ? "application/x-gzip" : "text/plain"
    node_labels  = join(",", [for k in sort(keys(local.node_labels)) : "${k}=${local.node_labels[k]}"])
  })) : var.bootstrap_data
}

resource "terraform_data" "roll" {
  triggers_replace = var.kubernetes_version
}

resource "google_compute_region_instance_template" "tpl" {
  name_prefix  = "${substr(local.pool_name, 0, 20)}-"
  region       = var.captf_cluster_outputs.region
  machine_type = var.machine_type
  labels       = local.labels

  metadata = {
    "user-data"          = local.user_data
    "user-data-encoding" = "base64"
  }

  disk {
    boot         = true
    auto_delete  = true
    source_image = local.image
    labels       = local.labels
  }

  network_interface {
    subnetwork = var.captf_cluster_outputs.subnetwork
  }

  lifecycle {
    create_before_destroy = true
    ignore_changes        = [labels, disk[0].labels]
    replace_triggered_by  = [terraform_data.roll]

    precondition {
      condition     = var.bootstrap_format == "cloud-config" || length(local.node_labels) == 0
      error_message = "Node labels can only be registered through cloud-config."
    }
  }
}

resource "google_compute_region_instance_group_manager" "mig" {
  name                      = local.pool_name
  region                    = var.captf_cluster_outputs.region
  base_instance_name        = local.pool_name
  distribution_policy_zones = local.zones
  target_size               = var.autoscaling.enabled ? null : var.replicas
  wait_for_instances        = false

  version {
    instance_template = google_compute_region_instance_template.tpl.self_link
  }

  all_instances_config {
    labels = local.labels
  }

  update_policy {
    type                           = "PROACTIVE"
    minimal_action                 = "REPLACE"
    most_disruptive_allowed_action = "REPLACE"
    max_surge_fixed                = 3
    max_unavailable_fixed          = 0
  }
}

resource "google_compute_region_autoscaler" "scaler" {
  count  = var.autoscaling.enabled ? 1 : 0
  name   = local.pool_name
  region = var.captf_cluster_outputs.region
  target = google_compute_region_instance_group_manager.mig.id

  autoscaling_policy {
    min_replicas = var.autoscaling.min
    max_replicas = var.autoscaling.max

    cpu_utilization {
      target = 0.6
    }
  }
}
