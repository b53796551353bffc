package machinepool

const moduleSourceEscapePasses = `-- module/main.tf --
module "names" {
  source = "./names"
}
-- module/names/main.tf --
locals {
  prefix = "pool"
}
`
