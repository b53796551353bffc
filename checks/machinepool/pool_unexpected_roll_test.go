package machinepool

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

// triggerLayout is a way to repeat machines that a trigger replaces.
type triggerLayout struct {
	name string
	// call has the arguments of the module call, and more has further blocks beside it.
	call, more string
	// These are parts of the called module: the arguments of the trigger, the repetition of the machine,
	// and its entry in replace_triggered_by.
	trigger, repetition, reference string
	// scalingReplaces is true if one more replica replaces an existing machine.
	scalingReplaces bool
}

func (l triggerLayout) files(machineType, userData string) string {
	return `-- module/main.tf --
variable "replicas" { type = number }
variable "kubernetes_version" { default = "v1.31.4" }
module "m" {
source  = "./m"
release = var.kubernetes_version
` + l.call + `
}
` + l.more + `
-- module/other/main.tf --
resource "terraform_data" "port" {}
output "id" { value = terraform_data.port.id }
-- module/m/main.tf --
variable "release" {}
variable "value" { default = 1 }
resource "terraform_data" "roll" {
` + l.trigger + `
}
resource "` + machineType + `" "machine" {
` + l.repetition + `
` + userData + ` = "a"
lifecycle { replace_triggered_by = [terraform_data.` + l.reference + `] }
}
`
}

func triggerLayouts() []triggerLayout {
	const (
		counted   = "count = var.replicas\n"
		onRelease = "triggers_replace = var.release"
		onValue   = "triggers_replace = [var.release, var.value]"
		other     = "module \"other\" {\nsource = \"./other\"\n" + counted + "}"
		byKey     = `for_each = { for n in range(var.value) : "n${n}" => n }` + "\n"
	)
	return []triggerLayout{
		{name: "a counted module", call: counted, trigger: onRelease, reference: "roll"},
		{name: "an attribute of the trigger", call: counted, trigger: onRelease, reference: "roll.id"},
		{name: "a map", call: `for_each = { for n in range(var.replicas) : "n${n}" => n }` + "\nvalue = each.value", trigger: onValue, reference: "roll"},
		{name: "a set", call: `for_each = toset([for n in range(var.replicas) : tostring(n)])` + "\nvalue = each.value", trigger: onValue, reference: "roll"},
		{name: "a trigger with a count", call: counted, trigger: "count = 1\n" + onRelease, reference: "roll[0]"},
		{name: "a trigger for each index", call: "value = var.replicas", trigger: "count = var.value\n" + onRelease, repetition: "count = var.value", reference: "roll[count.index]"},
		{name: "a trigger for each key", call: "value = var.replicas", trigger: byKey + onRelease, repetition: byKey, reference: "roll[each.key]"},
		{name: "all triggers", call: "value = var.replicas", trigger: "count = var.value\n" + onRelease, repetition: "count = var.value", reference: "roll"},
		{name: "the matching instance of another module", call: counted + "value = module.other[count.index].id", more: other, trigger: onValue, reference: "roll"},
		{name: "all instances of another module", call: counted + "value = module.other[*].id", more: other, trigger: onValue, reference: "roll", scalingReplaces: true},
		{name: "the size of the pool", call: counted + "value = var.replicas", trigger: onValue, reference: "roll", scalingReplaces: true},
		{name: "an update by the size", call: counted + "value = var.replicas", trigger: onRelease + "\ninput = var.value", reference: "roll", scalingReplaces: true},
	}
}

func TestScalingWithTriggers(t *testing.T) {
	for _, layout := range triggerLayouts() {
		t.Run(layout.name, func(t *testing.T) {
			findings := evaluated(t, layout.files("hcloud_server", "user_data")).Findings
			assert.Equal(t, layout.scalingReplaces, slices.Contains(ids(findings), "warning pool/unexpected-roll"), describe(findings))
			assert.Empty(t, of(findings, "pool/version-no-roll"))
		})
	}
}

// TestIntegrationOpenTofuScalesWithTriggers confirms the expectations of triggerLayouts. No provider is at
// hand, so each machine is a terraform_data.
func TestIntegrationOpenTofuScalesWithTriggers(t *testing.T) {
	program := realtest.Program(t, "tofu")
	for _, layout := range triggerLayouts() {
		t.Run(layout.name, func(t *testing.T) {
			dir := t.TempDir()
			for _, f := range txtar.Parse([]byte(layout.files("terraform_data", "input") + "-- module/empty.tfrc --\n")).Files {
				path := filepath.Join(dir, f.Name)
				require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
				require.NoError(t, os.WriteFile(path, f.Data, 0o600))
			}
			tofu := func(args ...string) string {
				cmd := exec.CommandContext(t.Context(), program, args...)
				cmd.Dir = filepath.Join(dir, "module")
				cmd.Env = []string{"HOME=" + dir, "CHECKPOINT_DISABLE=1", "TF_CLI_CONFIG_FILE=empty.tfrc"}
				out, err := cmd.Output()
				require.NoError(t, err, "%s", out)
				return string(out)
			}

			tofu("get")
			tofu("apply", "-auto-approve", "-var", "replicas=2")
			assert.Equal(t, layout.scalingReplaces, plansToReplaceMachine(t, tofu("plan", "-json", "-var", "replicas=3")))
		})
	}
}

func plansToReplaceMachine(t *testing.T, log string) bool {
	t.Helper()
	for line := range strings.Lines(log) {
		var event struct {
			Change struct {
				Action   string
				Resource struct {
					Name string `json:"resource_name"`
				}
			}
		}
		require.NoError(t, json.Unmarshal([]byte(line), &event))
		if event.Change.Action == "replace" && event.Change.Resource.Name == "machine" {
			return true
		}
	}
	return false
}
