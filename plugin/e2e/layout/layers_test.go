package layout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// layers lists folders from the top. A package belongs to the longest folder that holds it,
// and imports only its own row and those below. docs/architecture.md shows this table.
var layers = [][]string{
	{"cmd", "plugin"},
	{"plugin/report", "plugin/config", "plugin/internal/hooks", "plugin/internal/live"},
	{"plugin/source", "plugin/internal/catalog", "internal/demo", "checks/nodepool/secretstate"},
	{"plugin/internal/gate"},
	{"internal/pipeline"},
	{"internal/render"},
	{"internal/repo"},
	{"checks"},
	{"internal/model", "internal/util", "gitops"},
}

// objectModel is the part of checks that every layer may import. The rest are rules.
var objectModel = map[string]bool{"checks": true, "checks/tree": true, "checks/lists": true, "checks/version": true}

func within(name string, folders ...string) bool {
	for _, folder := range folders {
		if name == folder || strings.HasPrefix(name, folder+"/") {
			return true
		}
	}
	return false
}

// layerOf is -1 for a package outside the layers, such as test support.
func layerOf(name string) int {
	if objectModel[name] {
		return len(layers) - 1
	}
	for i := len(layers) - 1; i >= 0; i-- {
		if within(name, layers[i]...) {
			return i
		}
	}
	return -1
}

func TestLayers(t *testing.T) {
	for _, p := range list(t) {
		name := strings.TrimPrefix(p.ImportPath, module+"/")
		if within(name, "internal/e2e", "plugin/e2e", "plugin/source/dumptest") {
			continue
		}
		own := layerOf(name)
		assert.GreaterOrEqual(t, own, 0, "%s is in no layer: move it into a folder of docs/architecture.md", name)
		for _, path := range p.Imports {
			imported, ours := strings.CutPrefix(path, module+"/")
			if !ours || objectModel[imported] {
				continue
			}
			assert.GreaterOrEqual(t, layerOf(imported), own, "%s imports %s, which is above it", name, imported)
			if within(name, "internal/pipeline", "internal/render", "internal/repo") {
				assert.False(t, within(imported, "checks"), "%s imports the rules of %s", name, imported)
			}
		}
	}
}
