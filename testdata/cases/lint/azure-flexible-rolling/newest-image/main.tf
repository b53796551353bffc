variable "machinepool_name" {}
variable "bootstrap_data" {}
variable "replicas" {}

resource "azurerm_orchestrated_virtual_machine_scale_set" "workers" {
  name                        = var.machinepool_name
  resource_group_name         = "shop"
  location                    = "westeurope"
  platform_fault_domain_count = 1
  sku_name                    = "Standard_D2s_v5"
  instances                   = var.replicas
  upgrade_mode                = "Rolling"
  source_image_id             = data.azurerm_shared_image_version.node.id
}

data "azurerm_shared_image_version" "node" {
  name                = "latest"
  image_name          = "node"
  gallery_name        = "images"
  resource_group_name = "shop"
}
