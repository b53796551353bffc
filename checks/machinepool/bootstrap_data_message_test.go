package machinepool

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func messageRules() []Rule {
	return []Rule{poolBootstrapMIMEVersion(), poolBootstrapContentType(), poolBootstrapReplaced()}
}

func userDataModule(t *testing.T, main string) *Input {
	t.Helper()
	return input(t, "-- module/main.tf --\nvariable \"bootstrap_data\" {}\nvariable \"bootstrap_format\" {}\nvariable \"other\" {}\n"+main, module.Terraform)
}

func launchTemplate(userData string) string {
	return "resource \"aws_launch_template\" \"lt\" {\n user_data = " + userData + "\n}\n"
}

// verdictOf is "warning", "not evaluated" or "".
func verdictOf(rule Rule, in *Input) string {
	result := model.Run([]Rule{rule}, in)
	var out []string
	for _, f := range result.Findings {
		out = append(out, string(f.Severity))
	}
	for _, n := range result.NotEvaluated {
		out = append(out, textedit.First(n.ID, "unknown-value", "not evaluated"))
	}
	return strings.Join(out, ", ")
}

func TestMessagesAreFixed(t *testing.T) {
	for name, main := range map[string]string{
		"block": cloudInitConfig(cloudConfigPart("base64decode(var.bootstrap_data)")),
		"type":  cloudInitConfig(strings.Replace(payloadPart, "text/plain", "text/yaml", 1)),
		"text":  handBuilt("", "") + launchTemplate("local.user_data"),
	} {
		t.Run(name, func(t *testing.T) {
			in := userDataModule(t, main)
			var edits []model.Edit
			for _, f := range model.Run(messageRules(), in).Findings {
				edits = append(edits, f.Fix.Edits...)
			}
			require.NotEmpty(t, edits)
			fixed, err := fix.Apply(in.Module.Files[0].Source, edits)
			require.NoError(t, err)
			assert.Empty(t, model.Run(messageRules(), input(t, "-- module/main.tf --\n"+string(fixed), module.Terraform)), "%s", fixed)
		})
	}
}
