package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// variants are edits of the AWS example by name, as pairs of old and new text.
type variants map[string][]string

// anywhere is a place in the example for further blocks.
const anywhere = "-- module/variables.tf --\n"

func adding(blocks string, pairs ...string) []string {
	return append([]string{anywhere, anywhere + blocks + "\n"}, pairs...)
}

func requiring(condition string, pairs ...string) []string {
	return adding("resource \"terraform_data\" \"check\" {\nlifecycle {\nprecondition {\ncondition = "+condition+"\nerror_message = \"No.\"\n}\n}\n}", pairs...)
}

func runVariant(t *testing.T, rule Rule, pairs []string) model.Result {
	t.Helper()
	for n := 0; n < len(pairs); n += 2 {
		require.Contains(t, awsPool(), pairs[n])
	}
	return model.Run([]Rule{rule}, input(t, awsPool(pairs...), module.Terraform))
}

func testVariants(t *testing.T, rule Rule, severity model.Severity, reported, silent variants) {
	t.Helper()
	for name, pairs := range reported {
		t.Run("reports "+name, func(t *testing.T) {
			findings := runVariant(t, rule, pairs).Findings
			require.Len(t, findings, 1)
			assert.Equal(t, severity, findings[0].Severity)
			assert.NotZero(t, findings[0].Line)
		})
	}
	for name, pairs := range silent {
		t.Run("accepts "+name, func(t *testing.T) {
			assert.Empty(t, describe(runVariant(t, rule, pairs).Findings))
		})
	}
}
