package machinepool

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func requirement(source, version string) string {
	return "terraform {\nrequired_providers {\naws = { source = \"" + source + "\", version = \"" + version + "\" }\n}\n}\n"
}

func TestConflictingConstraints(t *testing.T) {
	calling := func(source, version string) []string {
		return adding("module \"m\" { source = \"./m\" }\n-- module/m/main.tf --\n" + requirement(source, version) + "-- module/more.tf --")
	}
	testVariants(t, moduleProviderVersion(), model.Error, variants{
		"a newer major":  calling("hashicorp/aws", ">= 6.33"),
		"an older minor": calling("hashicorp/aws", "< 5.60"),
		"one constraint": {"~> 5.60", "> 5, < 4"},
	}, variants{
		"an overlap":       calling("hashicorp/aws", ">= 5.99.1"),
		"a narrow overlap": calling("hashicorp/aws", "> 5.60.0, != 5.60.1, < 5.61"),
		"an upper limit":   {"~> 5.60", "< 6"},
		"another provider": calling("acme/aws", ">= 6.33"),
		"a pre-release":    calling("hashicorp/aws", "5.61.0-beta1"),
		"no constraint":    calling("hashicorp/aws", "latest"),
	})
}

func TestConflictingConstraintsHideNoError(t *testing.T) {
	called := awsPool(`"$Latest"`, "aws_launch_template.lt.latest_version", "~> 5.60", ">= 6.33")
	files := strings.ReplaceAll(called, "-- module/", "-- module/m/") + "-- module/main.tf --\n" + requirement("hashicorp/aws", "~> 5.60") + `
variable "bootstrap_data" {}
module "m" {
  source           = "./m"
  bootstrap_data   = var.bootstrap_data
  bootstrap_format = "cloud-config"
}
`
	findings := judged(Evaluate(input(t, files, module.Terraform)).Findings, nil)
	assert.Contains(t, findings, "error module/provider-version")
	assert.Contains(t, findings, "error pool/bootstrap-rolls")
}
