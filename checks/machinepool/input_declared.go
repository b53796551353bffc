package machinepool

const inputRequiredFails = `-- module/variables.tf --
variable "replicas" {
  type = number
}
`
