package machinepool

const inputReservedPasses = `-- module/variables.tf --
variable "region" {
  type    = string
  default = "eu-west-1"
}
`
