package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

func TestAutoUpgrade(t *testing.T) {
	const (
		off     = "auto_upgrade = false"
		version = `trimprefix(var.kubernetes_version, "v")`
		pool    = "resource \"google_container_node_pool\""
	)
	switchable := func(byDefault string) string {
		return gkePool(off, "auto_upgrade = var.auto", version, `var.auto ? "" : `+version, pool, "variable \"auto\" {"+byDefault+"}\n"+pool)
	}
	for name, c := range map[string]struct{ files, want string }{
		"empty block":          {gkePool(off, ""), "warning"},
		"empty block before 5": {gkePool(off, "", "required_version", "required_providers {\n google = { version = \"~> 4.0\" }\n}\n required_version"), ""},
		"no version":           {gkePool(off, "", version, "null"), ""},
		"ignored version":      {gkePool("  management {\n    "+off, "lifecycle {\n ignore_changes = [version]"), ""},
		"one or the other":     {switchable("default = true"), ""},
		"unknown":              {switchable(""), "not evaluated"},
	} {
		assert.Equal(t, c.want, verdictOf(poolVersionAutoUpgrade(), input(t, c.files, module.Terraform)), name)
	}
}
