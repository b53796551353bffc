package layout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// layers lists folders from the top. A package belongs to the longest folder that holds it,
// and imports only its own row and those below. ARCHITECTURE.md shows this table.
var layers = [][]string{
	{"hack"},
	{"cmd", "plugin"},
	{"plugin/internal/report", "plugin/config", "plugin/internal/hooks", "plugin/internal/live"},
	{"plugin/source", "plugin/internal/catalog"},
	{"plugin/internal/gate", "plugin/internal/coverage", "plugin/internal/evidence", "plugin/internal/synced"},
	{"checks"},
	{"internal/e2e"},
	{"internal/health"},
	{"internal/pipeline"},
	{"internal/render"},
	{"internal/repo"},
	{"internal/model", "internal/display", "internal/util", "internal/demo", "gitops"},
}

func within(name string, folders ...string) bool {
	for _, folder := range folders {
		if name == folder || strings.HasPrefix(name, folder+"/") {
			return true
		}
	}
	return false
}

// layerOf is -1 for a package outside the layers.
func layerOf(name string) int {
	for i := len(layers) - 1; i >= 0; i-- {
		if within(name, layers[i]...) {
			return i
		}
	}
	return -1
}

func TestLayers(t *testing.T) {
	// It reads the tests' input as the commands do, through plugin/source.
	const exception = "internal/e2e/pipelinetest"

	for _, p := range list(t) {
		name := strings.TrimPrefix(p.ImportPath, module+"/")
		if name == exception {
			continue
		}

		own := layerOf(name)
		assert.GreaterOrEqual(t, own, 0, "%s is in no layer: move it into a folder of ARCHITECTURE.md", name)

		for _, path := range p.Imports {
			imported, ours := strings.CutPrefix(path, module+"/")
			if !ours {
				continue
			}
			assert.GreaterOrEqual(t, layerOf(imported), own, "%s imports %s, which is above it", name, imported)
		}
	}
}
