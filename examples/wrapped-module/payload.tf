locals {
  domains = sort(length(var.failure_domains) > 0 ? var.failure_domains : var.cluster_failure_domains)
  release = try(split("+", var.kubernetes_version)[0], "latest")
  labels  = { for k, v in var.node_labels : k => v if !can(regex("(kubernetes|k8s)\\.io/", k)) }
  multipart = templatefile("${path.module}/user-data.tftpl", {
    payload = var.bootstrap_data
    labels  = join(",", [for k, v in local.labels : "${k}=${v}"])
  })
  user_data = base64encode(local.multipart)
}
