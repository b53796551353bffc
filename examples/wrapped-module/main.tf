# Adapts an ordinary module to the MachinePool role. Put yours in the place of ./node-group.
terraform {
  required_version = ">= 1.5"
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = "~> 5.60"
    }
  }
}

data "aws_ami" "node" {
  most_recent = true
  owners      = ["self"]
  filter {
    name   = "name"
    values = ["node-${local.release}-*"]
  }
}

module "nodes" {
  source           = "./node-group"
  name             = "${var.captf_object.namespace}-${var.machinepool_name}"
  image_id         = data.aws_ami.node.id
  revision         = var.kubernetes_version
  user_data_base64 = local.user_data
  subnet_ids       = [for zone in local.domains : var.captf_cluster_outputs.subnets[zone]]
  tags             = var.captf_tags
  size = {
    min     = var.autoscaling.enabled ? var.autoscaling.min : var.replicas
    max     = var.autoscaling.enabled ? var.autoscaling.max : var.replicas
    initial = var.replicas
  }
}

resource "aws_autoscaling_policy" "cpu" {
  count                  = var.autoscaling.enabled ? 1 : 0
  name                   = "cpu"
  autoscaling_group_name = module.nodes.name
  policy_type            = "TargetTrackingScaling"
  target_tracking_configuration {
    target_value = 60
    predefined_metric_specification {
      predefined_metric_type = "ASGAverageCPUUtilization"
    }
  }
}

resource "terraform_data" "supported" {
  lifecycle {
    precondition {
      condition     = var.bootstrap_format == "cloud-config" && !startswith(var.bootstrap_data, "H4sI")
      error_message = "This module needs uncompressed cloud-config."
    }
  }
}
