package modulelint

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

func TestEachBrokenFileIsReportedOnce(t *testing.T) {
	// The error of c comes first through its caller, and again after those of a and b.
	broken := []byte("variable {{\n")
	tree := &module.Tree{Name: "modules", Files: map[string][]byte{
		"main.tf":   []byte(`module "c" { source = "./c" }`),
		"a/main.tf": broken,
		"b/main.tf": broken,
		"c/main.tf": broken,
	}}

	_, err := Linter{Runtime: module.Terraform, Recursive: true}.loadRootModules(tree)

	require.Error(t, err)
	for _, file := range []string{"a/main.tf", "b/main.tf", "c/main.tf"} {
		assert.Equal(t, 1, strings.Count(err.Error(), file), "%s in:\n%v", file, err)
	}
}
