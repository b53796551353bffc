package machinepool

const inputSensitivePasses = `-- module/variables.tf --
variable "bootstrap_data" { type = string }
-- module/variables_override.tf --
variable "bootstrap_data" { sensitive = true }
`
