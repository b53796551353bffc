package machinepool

import (
	_ "embed"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// Each example is a complete module that meets the contract on one platform. A rule's failing example
// changes a few words of one.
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

func awsPool(changes ...string) string            { return editedExample(awsExample, changes) }
func googlePool(changes ...string) string         { return editedExample(googleExample, changes) }
func azurePool(changes ...string) string          { return editedExample(azureExample, changes) }
func ociPool(changes ...string) string            { return editedExample(ociExample, changes) }
func singleMachinesPool(changes ...string) string { return editedExample(machinesExample, changes) }

// gkePool omits payload.tf, because GKE joins the nodes itself.
func gkePool(changes ...string) string {
	_, rest, _ := strings.Cut(embedded.Text(contractExample), "-- module/payload.tf --\n")
	return editedExample(gkeExample, append([]string{"-- module/payload.tf --\n" + rest, ""}, changes...))
}

// editedExample joins the contract's declarations and an example. pairs holds old and new texts, and
// each is replaced once.
func editedExample(example string, pairs []string) string {
	text := embedded.Text(contractExample + example)
	for n := 0; n+1 < len(pairs); n += 2 {
		text = strings.Replace(text, pairs[n], pairs[n+1], 1)
	}
	return text
}

// minimalModule is the smallest module that meets the contract. It manages no cloud resources.
const minimalModule = `-- module/contract.tf --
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
