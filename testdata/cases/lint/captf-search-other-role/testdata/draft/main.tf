variable "machinepool_name" { type = string }
