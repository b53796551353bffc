variable "machinepool_name" {}
variable "bootstrap_data" {}
variable "replicas" {}
resource "exoscale_instance_pool" "w" {
  name = var.machinepool_name
  zone = "ch-gva-2"
  size = var.replicas
  template_id = "x"
  user_data = var.bootstrap_data
}
