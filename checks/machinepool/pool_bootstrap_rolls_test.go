package machinepool

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// TestRemoteCirclesKeepInputs: what goes into a ring of remote modules may come
// out anywhere, so that nothing about the group is claimed.
func TestRemoteCirclesKeepInputs(t *testing.T) {
	text := awsPool("name                      = var.machinepool_name\n", "name                      = module.b.id\n") + `-- module/ring.tf --
module "a" {
  source = "o/a/x"
  in     = module.b.id
  data   = var.bootstrap_data
}
module "b" {
  source = "o/b/x"
  in     = module.a.id
}
`
	result := Evaluate(input(t, text, module.Terraform))
	assert.NotContains(t, describe(result.Findings), "error pool/bootstrap-rolls")
	skipped := []string{}
	for _, n := range result.NotEvaluated {
		skipped = append(skipped, n.Rules...)
	}
	assert.Contains(t, skipped, "pool/bootstrap-rolls")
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
				assert.True(t, strings.HasSuffix(f.Message, " (lint assumes the behaviour of version 6 of the aws provider, but this module requires "+constraint+")"), f.Message)
			}
		}
	}
}

// TestV44 reads a module whose OpenTofu file hides the one of Terraform.
func TestV44(t *testing.T) {
	files := awsPool()
	main := txtar.Parse([]byte(awsPool(`"$Latest"`, `aws_launch_template.lt.latest_version`)))
	for _, f := range main.Files {
		if f.Name == "module/main.tf" {
			files += "-- module/main.tofu --\n" + string(f.Data)
		}
	}
	tofu := strings.Join(ids(Evaluate(input(t, files, module.OpenTofu)).Findings), "\n")
	assert.Contains(t, tofu, "error pool/bootstrap-rolls")
	terraform := strings.Join(ids(Evaluate(input(t, files, module.Terraform)).Findings), "\n")
	assert.NotContains(t, terraform, "pool/bootstrap-rolls")
}

// TestProofOfV2 shows the whole finding: path, positions and order.
func TestProofOfV2(t *testing.T) {
	result := Evaluate(input(t, awsPool(`"$Latest"`, `aws_launch_template.lt.latest_version`), module.Terraform))
	i := slices.IndexFunc(result.Findings, func(f model.Finding) bool { return f.Rule == "pool/bootstrap-rolls" })
	require.GreaterOrEqual(t, i, 0)
	f := result.Findings[i]
	assert.Equal(t, []string{
		"var.bootstrap_data", "local.multipart", "local.user_data", "aws_launch_template.lt.user_data", "aws_launch_template.lt.latest_version",
		"aws_autoscaling_group.g.launch_template.version", "instance refresh",
	}, f.Path)
	require.GreaterOrEqual(t, len(f.Related), len(f.Path))
	for n, step := range f.Path {
		assert.Equal(t, step, f.Related[n].Subject)
		assert.NotZero(t, f.Related[n].Line, step)
	}
	assert.Equal(t, "module/main.tf", f.File)
	assert.Nil(t, f.Object)
	assert.NotContains(t, f.Message, "H4sI")
}
