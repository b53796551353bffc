# The smallest module that keeps the contract. Replace it with your own.
terraform {
  required_version = ">= 1.5"
}
locals {
  ids = [for i in range(var.replicas) : "noop:///${var.machinepool_name}/${i}"]
}
resource "terraform_data" "pool" {
  input = { tags = var.captf_tags, ids = local.ids }
}
output "provider_id" { value = "noop-group:///${var.machinepool_name}" }
output "provider_id_list" { value = sort(local.ids) }
output "replicas" { value = var.replicas }
output "instances" { value = [for id in local.ids : { provider_id = id, state = "running" }] }
output "health" { value = { state = "running", healthy = true, message = null, reasons = [] } }
