package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestPayloadContentType(t *testing.T) {
	for contentType, want := range map[string]string{
		`null`:                       "",
		`"text/cloud-config"`:        "warning",
		`"text/yaml"`:                "warning",
		`"application/node.eks.aws"`: "not evaluated",
		`var.other`:                  "not evaluated",
		`var.other ? "text/plain" : "text/cloud-config"`:                                           "warning",
		`var.bootstrap_format == "ignition" ? "text/cloud-config" : "text/plain"`:                  "",
		`startswith(var.bootstrap_data, "H4sI") ? "application/x-gzip" : "text/cloud-config"`:      "warning",
		`startswith(base64decode(var.bootstrap_data), "##") ? "text/jinja2" : "text/cloud-config"`: "",
		`startswith(base64decode(var.bootstrap_data), "##") ? "text/plain" : "text/cloud-config"`:  "",
	} {
		main := cloudInitConfig("part {\n content_type = " + contentType + "\n content = base64decode(var.bootstrap_data)\n}\n")
		assert.Equal(t, want, verdictOf(poolBootstrapContentType(), userDataModule(t, main)), contentType)
	}
}

func TestATypeThatOtherPartsShareIsNotFixed(t *testing.T) {
	main := cloudInitConfig("dynamic \"part\" {\n for_each = [var.bootstrap_data, \"ntp: {}\"]\n content {\n content_type = \"text/cloud-config\"\n content = part.value\n}\n}\n")
	findings := model.Run(messageRules(), userDataModule(t, main)).Findings
	require.Len(t, findings, 1)
	assert.Empty(t, findings[0].Fix.Edits)
}
