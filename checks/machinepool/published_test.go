package machinepool

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// published is a module that keeps the contract in the manner of a published one,
// with the inputs of the contract.
func published(t testing.TB, cloud string, pairs ...string) string {
	t.Helper()
	data, err := os.ReadFile("testdata/published/" + cloud + ".txtar")
	require.NoError(t, err)
	text := string(data)
	for n := 0; n+1 < len(pairs); n += 2 {
		require.Equal(t, 1, strings.Count(text, pairs[n]), "the text to change must stand once: %q", pairs[n])
		text = strings.Replace(text, pairs[n], pairs[n+1], 1)
	}
	archive := txtar.Parse([]byte(text))
	archive.Files = append(archive.Files, txtar.Parse([]byte(contractExample)).Files[0])
	return string(txtar.Format(archive))
}

// TestPublished: the manners of the published modules are clean and decided.
func TestPublished(t *testing.T) {
	for _, cloud := range []string{"aws", "azure", "google", "oci"} {
		t.Run(cloud, func(t *testing.T) {
			result := Evaluate(input(t, published(t, cloud), module.Terraform))
			assert.Empty(t, judged(result.Findings, nil), "%v", describe(result.Findings))
			for _, n := range result.NotEvaluated {
				assert.Equal(t, "provider-newer-major", n.ID, "%v", n)
			}
		})
	}
}

// TestFaultsOfPublished changes one thing of each module.
func TestFaultsOfPublished(t *testing.T) {
	const tokens = "  lifecycle {\n    ignore_changes = [content_base64]\n  }\n"
	for cloud, list := range map[string][]mutation{
		"google": {
			{name: "metadata replaces", old: `"REFRESH"`, new: `"REPLACE"`, want: []string{"error pool/bootstrap-rolls", "error pool/labels-roll", "warning pool/unexpected-roll"}},
			{name: "payload in the template", old: `metadata     = { "enable-oslogin" = "TRUE" }`, new: "metadata     = local.metadata", want: nil},
			{name: "labels not ignored", old: "    ignore_changes        = [labels, disk[0].labels]\n", new: "", want: []string{"warning pool/unexpected-roll"}},
			{name: "count always set", old: "local.scaled ? null : var.replicas", new: "var.replicas", want: []string{"warning pool/autoscaling-ignore-changes"}},
			{name: "count set where the maximum is 0", old: "count   = local.scaled ? 1 : 0", new: "count   = var.autoscaling.enabled ? 1 : 0", want: []string{"warning pool/autoscaling-ignore-changes"}},
			{name: "count set where the minimum is 0", old: "local.scaled ? null", new: "var.autoscaling.min > 0 ? null", want: []string{"warning pool/autoscaling-ignore-changes"}},
			{name: "labels not written, whatever their size", old: "    labels  = join(\",\", [for k in sort(keys(local.labels)) : \"${k}=${local.labels[k]}\"])\n", new: "    labels  = \"\"\n", want: []string{"error pool/labels-not-rendered"}},
			{name: "payload twice encoded without labels", old: ": var.bootstrap_data) :", new: ": base64encode(var.bootstrap_data)) :", want: []string{"error pool/bootstrap-encoding"}},
			{name: "an image for every version", old: "= local.image\n", new: "= \"node\"\n", want: []string{"error pool/version-no-roll", "warning pool/version-unused"}},
			{name: "members that run", old: `if m.well.state != "terminated"`, new: `if m.well.state == "running"`, want: []string{"error pool/members-filtered"}},
			{name: "first line of the payload", old: `join("\n", regexall(".{1,76}", var.bootstrap_data))`, new: `regexall(".{1,76}", var.bootstrap_data)[1]`, want: []string{"warning pool/bootstrap-parsed"}},
			{name: "replacement not allowed", old: `most_disruptive_allowed_action = "REPLACE"`, new: `most_disruptive_allowed_action = "RESTART"`, want: []string{"error pool/version-no-roll"}},
			{name: "waits", old: "wait_for_instances        = false", new: "wait_for_instances        = true", want: []string{"info pool/wait-for-capacity"}},
		},
		"azure": {
			{
				name: "flags of the provider", old: "      reimage_on_manual_upgrade     = false\n      roll_instances_when_required  = false\n", new: "",
				want: []string{"error module/azure-features", "error pool/labels-roll"},
			},
			{name: "rolling upgrades", old: `"Manual"`, new: `"Rolling"`, want: []string{"warning pool/bootstrap-rolls"}},
			{name: "count not ignored", old: "    ignore_changes        = [instances]\n", new: "", want: []string{"warning pool/autoscaling-ignore-changes"}},
			{name: "the same name for all versions", old: "    version = var.kubernetes_version\n", new: "", want: []string{"error pool/version-no-roll"}},
			{name: "tags in the name", old: "    spot    = var.spot\n", new: "    spot    = var.spot\n    tags    = var.captf_tags\n", want: []string{"warning pool/unexpected-roll"}},
			{name: "payload in the name", old: "    spot    = var.spot\n", new: "    spot    = sha256(var.bootstrap_data)\n", want: []string{"error pool/bootstrap-rolls"}},
			{
				name: "scaler fed with the count", old: "default = var.autoscaling.enabled ? var.autoscaling.min : local.wanted", new: "default = local.wanted",
				want: []string{"warning pool/replicas-feedback"},
			},
			{name: "payload twice encoded", old: ": var.bootstrap_data\n", new: ": base64encode(var.bootstrap_data)\n", want: []string{"error pool/bootstrap-encoding"}},
			{name: "payload ignored", old: "= [instances]", new: "= [instances, custom_data]", want: []string{"error pool/bootstrap-stale"}},
		},
		"aws": {
			{name: "newest version of the template", old: `"$Latest"`, new: "aws_launch_template.lt[0].latest_version", want: []string{"error pool/labels-roll"}},
			{name: "an object that keeps its text", old: "  tags           = var.captf_tags\n", new: "  tags           = var.captf_tags\n" + tokens, want: []string{"error pool/bootstrap-stale"}},
			{name: "an object under another key", old: "  key            = local.object\n", new: "  key            = \"jobs/${var.machinepool_name}\"\n", want: nil},
			{
				name: "an object that nobody fetches", old: "    bucket = local.bucket\n    key    = local.object\n", new: "    bucket = \"images\"\n    key    = \"golden\"\n",
				also: []string{`"s3://${local.bucket}/${local.object}"`, `"s3://images/golden"`}, want: []string{"error pool/bootstrap-stale"},
			},
			{name: "members of one state", old: `  instance_state_names = ["pending", "running", "stopping", "stopped"]` + "\n", new: "", want: []string{"error pool/members-filtered"}},
			{name: "no trigger", old: "    replace_triggered_by  = [terraform_data.roll]\n", new: "", want: []string{"error pool/version-no-roll"}},
			{name: "a fixed name", old: "  name_prefix            = \"${local.name}-\"\n", new: "  name = local.name\n", want: []string{"error pool/version-no-roll", "warning pool/create-before-destroy"}},
			{name: "limits of the scaler always", old: "var.autoscaling.enabled ? var.autoscaling.min : var.replicas", new: "var.autoscaling.min", want: []string{"warning pool/min-max-pin"}},
			{name: "a default version that nothing moves", old: `"$Latest"`, new: `"$Default"`, also: []string{"  update_default_version = true\n", ""}, want: []string{"error pool/labels-not-rendered"}},
		},
		"oci": {
			{name: "images by the whole version", old: "= var.image_id\n", new: "= lookup({ \"v1.31.4+rke2r1\" = var.image_id }, coalesce(var.kubernetes_version, \"-\"), var.image_id)\n", want: nil},
			{name: "destroyed first", old: "    create_before_destroy = true\n    precondition", new: "    precondition", want: []string{"warning pool/create-before-destroy"}},
			{name: "count not ignored", old: "    ignore_changes        = [size]\n", new: "", want: []string{"warning pool/autoscaling-ignore-changes"}},
			{name: "payload in the trigger", old: "  input = var.kubernetes_version\n", new: "  input = [var.kubernetes_version, var.bootstrap_data]\n", want: []string{"error pool/bootstrap-rolls"}},
			{name: "configuration ignored", old: "= [size]", new: "= [size, instance_configuration_id]", want: []string{"error pool/bootstrap-stale"}},
			{name: "scaler fed with the count", old: "    ignore_changes = [policies[0].capacity[0].initial]\n", new: "", also: []string{"initial = var.autoscaling.min", "initial = var.replicas"}, want: []string{"warning pool/replicas-feedback"}},
		},
	} {
		known := []string{}
		if cloud == "oci" {
			known = []string{`"9.8.0"`, `"8.20.0"`} // what is assumed of newer majors is told
		}
		t.Run(cloud, func(t *testing.T) { testMutations(t, published(t, cloud, known...), list) })
	}
}
