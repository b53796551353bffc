locals {
  n   = length(azurerm_linux_virtual_machine.n)
  ids = [for i in azurerm_linux_virtual_machine.n : "azure://${i.id}"]
  sent = { for k, v in var.node_labels : k => v if !can(regex("(^|[.])(kubernetes|k8s)[.]io/", k)) }
  boot = templatefile("${path.module}/u.tftpl", { p = var.bootstrap_data, f = var.bootstrap_format, l = join(",", [for k in sort(keys(local.sent)) : "${k}=${local.sent[k]}"]) })
}
output "provider_id" {
  value = null
}
output "provider_id_list" {
  value = sort(local.ids)
}
output "replicas" {
  value = local.n
}
output "instances" {
  value = [for i in sort(local.ids) : { provider_id = i }]
}
output "health" {
  value = { state = local.n == 0 ? "running" : (length(local.ids) == 0 ? "pending" : "running"), healthy = length(local.ids) == local.n }
}
