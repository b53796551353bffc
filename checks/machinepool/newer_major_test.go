package machinepool

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// pinned is the faulty AWS pool with a version constraint of its provider.
func pinned(t *testing.T, constraint string) model.Result {
	files := awsPool(`"$Latest"`, `aws_launch_template.lt.latest_version`, `"~> 5.60"`, `"`+constraint+`"`)
	return Evaluate(input(t, files, module.Terraform))
}

func newerMajors(result model.Result) []string {
	var out []string
	for _, n := range result.NotEvaluated {
		if n.ID == "provider-newer-major" {
			out = append(out, n.Because)
		}
	}
	return out
}

func TestNewerMajors(t *testing.T) {
	known := pinned(t, "~> 6.0")
	require.NotEmpty(t, known.Findings)
	assert.Empty(t, newerMajors(known))

	for _, constraint := range []string{"99.5.0", ">= 99.0", "~> 99.1", "> 98.7, < 100", "= 99.0.1"} {
		newer := pinned(t, constraint)
		told := newerMajors(newer)
		require.Len(t, told, 1, constraint)
		assert.Contains(t, told[0], "aws "+constraint)
		require.Len(t, newer.Findings, len(known.Findings), "a newer major hides nothing")
		for i, f := range newer.Findings {
			assert.Equal(t, known.Findings[i].Rule, f.Rule)
			assert.Equal(t, known.Findings[i].Severity, f.Severity)
			if f.Rule == "pool/bootstrap-rolls" {
				assert.True(t, f.Assumed)
				assert.True(t, strings.HasSuffix(f.Message, " (as of aws 6; this module pins "+constraint+")"), f.Message)
			}
		}
	}
}

func TestOlderMajorsStayUnknown(t *testing.T) {
	older := pinned(t, "~> 2.70")
	assert.NotContains(t, judged(older.Findings, nil), "error pool/bootstrap-rolls")
	var because []string
	for _, n := range older.NotEvaluated {
		because = append(because, n.Because)
	}
	assert.Contains(t, because, "aws_autoscaling_group is known from aws 4 on, and this module pins ~> 2.70")
}
