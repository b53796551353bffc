package machinepool

import (
	_ "embed"
	"strings"
)

// The examples are whole modules that keep the contract, one for each way of
// doing so; the failing example of a rule differs from one in a few words.
var (
	//go:embed examples/contract.txtar
	contractExample string
	//go:embed examples/aws.txtar
	awsExample string
	//go:embed examples/google.txtar
	googleExample string
	//go:embed examples/azure.txtar
	azureExample string
	//go:embed examples/oci.txtar
	ociExample string
	//go:embed examples/machines.txtar
	machinesExample string
	//go:embed examples/gke.txtar
	gkeExample string
)

func awsPool(changes ...string) string    { return changed(awsExample, changes) }
func googlePool(changes ...string) string { return changed(googleExample, changes) }
func azurePool(changes ...string) string  { return changed(azureExample, changes) }
func ociPool(changes ...string) string    { return changed(ociExample, changes) }
func machines(changes ...string) string   { return changed(machinesExample, changes) }

// gkePool needs no payload, so it takes only the inputs of the contract's part.
func gkePool(changes ...string) string {
	_, rest, _ := strings.Cut(contractExample, "-- module/payload.tf --\n")
	return changed(gkeExample, append([]string{"-- module/payload.tf --\n" + rest, ""}, changes...))
}

// changed puts the contract's part in front and replaces old text by new text,
// given in pairs, at their first place.
func changed(example string, pairs []string) string {
	text := contractExample + example
	for n := 0; n+1 < len(pairs); n += 2 {
		text = strings.Replace(text, pairs[n], pairs[n+1], 1)
	}
	return text
}

// skeleton is the smallest module that keeps the contract: it manages nothing
// native and reports made-up members. Examples pass with it.
const skeleton = `-- module/contract.tf --
variable "captf_contract" { type = string }
variable "captf_cluster" { type = object({ name = string, namespace = string }) }
variable "captf_object" { type = object({ kind = string, name = string, namespace = string }) }
variable "captf_cluster_outputs" { type = any }
variable "captf_tags" { type = map(string) }
variable "machinepool_name" { type = string }
variable "replicas" { type = number }
variable "bootstrap_data" {
  type      = string
  sensitive = true
}
variable "bootstrap_format" { type = string }
variable "failure_domains" { type = list(string) }
variable "cluster_failure_domains" { type = list(string) }
variable "kubernetes_version" { type = string }
variable "node_labels" { type = map(string) }
variable "autoscaling" { type = object({ enabled = bool, min = number, max = number }) }
-- module/main.tf --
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
`
