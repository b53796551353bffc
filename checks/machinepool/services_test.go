package machinepool

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// servicePool is a module with a node pool of a managed service that keeps the contract.
func servicePool(t *testing.T, service string) string {
	t.Helper()
	archive, err := txtar.ParseFile("testdata/services.txtar")
	require.NoError(t, err)
	text := contractExample + "-- module/main.tf --\n"
	for _, f := range archive.Files {
		if f.Name == service || f.Name == "outputs" {
			text += string(f.Data)
		}
	}
	return text
}

func TestNodePoolsOfServices(t *testing.T) {
	const (
		prefix   = "  name_prefix = var.machinepool_name\n"
		numbered = "aws_launch_template.lt.latest_version"
		payload  = prefix + "  user_data = var.bootstrap_data\n"
		version  = `= trimprefix(local.release, "v")` + "\n"
	)
	moving := []string{"warning pool/moving-value"}
	for service, list := range map[string][]mutation{
		"eks": {
			{name: "payload in the template", old: prefix, new: payload, want: []string{"error pool/bootstrap-rolls"}},
			{name: "$Latest", old: numbered, new: `"$Latest"`, want: moving},
			{name: "$Default", old: numbered, new: `"$Default"`, want: moving},
			{name: "$Latest with the payload is one finding", old: numbered, new: `"$Latest"`, also: []string{prefix, payload}, want: []string{"error pool/bootstrap-rolls"}},
			{name: "payload in a fixed version", old: numbered, new: `"1"`, also: []string{prefix, payload}, want: []string{"error pool/bootstrap-stale"}},
			{name: "recommended release", old: "  labels    ", new: "  release_version = data.aws_ssm_parameter.release.value\n  labels", want: moving},
			{name: "subnets by lookup", old: "= local.domains", new: "= data.aws_subnets.private.ids", want: moving},
			{name: "labels dropped", old: "= local.labels\n", new: "= {}\n", want: []string{"error pool/labels-not-rendered"}},
			{name: "fixed version", old: "= local.minor\n", new: "= \"1.31\"\n", want: []string{"error pool/version-no-roll", "warning pool/version-unused"}},
		},
		"gke": {
			{name: "automatic upgrades", old: "auto_upgrade = false", new: "auto_upgrade = true", want: []string{"warning pool/version-auto-upgrade"}},
			{name: "automatic upgrades by default", old: "  management {\n    auto_upgrade = false\n  }\n", new: "", want: []string{"warning pool/version-auto-upgrade"}},
			{name: "payload in metadata", old: "    labels = local.labels\n", new: "    labels = local.labels\n    metadata = { a = var.bootstrap_data }\n", want: []string{"error pool/bootstrap-rolls"}},
			{name: "initial count", old: "  node_config {", new: "  initial_node_count = var.replicas\n  node_config {", want: []string{"warning pool/replicas-feedback", "warning pool/unexpected-roll"}},
			{name: "newest patch", old: "version    " + version, new: "version = data.google_container_engine_versions.v.latest_node_version\n", want: moving},
			{name: "fixed maximum", old: "autoscaling.value.max", new: "10", want: []string{"warning pool/autoscaling-bounds"}},
			{name: "no autoscaling", old: "? [var.autoscaling] : []", new: "? [] : []", want: []string{"info pool/scaling-policy"}},
		},
		"aks": {
			{name: "newest patch", old: "orchestrator_version " + version, new: "orchestrator_version = data.azurerm_kubernetes_service_versions.v.latest_version\n", want: moving},
			{name: "size by count", old: "  zones ", new: "  vm_size = \"D${var.replicas}\"\n  zones ", want: []string{"warning pool/replicas-feedback", "warning pool/unexpected-roll"}},
			{name: "no autoscaling", old: "enabled = var.autoscaling.enabled", new: "enabled = false", want: []string{"info pool/scaling-policy"}},
			{
				name: "upgraded by another resource", old: "  zones ", new: "  lifecycle {\n    ignore_changes = [orchestrator_version]\n  }\n  zones ",
				also: []string{`output "provider_id" {`, "resource \"azapi_update_resource\" \"v\" {\n  resource_id = azurerm_kubernetes_cluster_node_pool.g.id\n  body = local.release\n}\n" + `output "provider_id" {`},
			},
			{name: "version ignored", old: "  zones ", new: "  lifecycle {\n    ignore_changes = [orchestrator_version]\n  }\n  zones ", want: []string{"error pool/version-no-roll"}},
		},
	} {
		t.Run(service, func(t *testing.T) { testMutations(t, servicePool(t, service), list) })
	}
}

func TestEmptyGKEPoolIsNotPending(t *testing.T) {
	files := strings.Replace(servicePool(t, "gke"), `state = "running"`, `state = length(data.google_compute_instance_group.m.instances) == 0 ? "pending" : "running"`, 1)
	files += `data "google_compute_instance_group" "m" {}`
	require.Contains(t, ids(Evaluate(input(t, files, module.Terraform)).Findings), "warning output/health-pending")
}
