package layout

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// layers lists every package, from the top. A package imports only its own row and those
// below. "/..." includes the packages below a folder that no row names themselves.
// docs/architecture.md shows this table.
var layers = []struct {
	name     string
	packages []string
}{
	{"commands", []string{"cmd/...", "plugin", "plugin/internal/..."}},
	{"output and hooks", []string{"plugin/report", "plugin/config", "internal/preflight/..."}},
	{"input", []string{"plugin/source"}},
	{"decision", []string{
		"internal/evaluate", "internal/approval", "internal/apiserver", "internal/snapshot", "internal/delivery", "internal/controller",
	}},
	{"pipeline", []string{
		"internal/pipeline", "internal/apply", "internal/target", "internal/render", "internal/discover", "internal/manifest", "internal/revision",
		"internal/appset", "internal/fetch", "internal/helm", "internal/kustomize", "internal/partial", "internal/sandbox", "internal/variables",
		"internal/git",
	}},
	{"rules", []string{"checks/..."}},
	{"pure support", []string{
		"internal/provider", "internal/crd", "internal/ownership", "internal/mask", "internal/health", "internal/snapshot/format",
		"internal/controller/install", "internal/gctune/...", "gitops/ci",
	}},
	{"model", []string{"checks", "checks/tree", "checks/lists", "checks/version", "internal/kinds", "internal/parallel", "internal/plural"}},
}

// testSupport may import anything, and only tests import it.
var testSupport = []string{
	"internal/cases", "internal/citest", "internal/compat", "internal/fakekube", "internal/isolate/...", "internal/layout",
	"internal/livetest", "internal/manifests", "internal/pipeline/pipelinetest", "internal/policytest", "internal/realtest",
	"internal/sarifschema", "plugin/source/dumptest",
}

func covers(pattern, name string) bool {
	folder, all := strings.CutSuffix(pattern, "/...")
	return name == folder || all && strings.HasPrefix(name, folder+"/")
}

// layerOf is -1 for a package that the table lacks.
func layerOf(name string) int {
	found := -1
	for i, layer := range layers {
		if slices.Contains(layer.packages, name) {
			return i
		}
		if slices.ContainsFunc(layer.packages, func(pattern string) bool { return covers(pattern, name) }) {
			found = i
		}
	}
	return found
}

func TestLayers(t *testing.T) {
	for _, p := range list(t) {
		name := strings.TrimPrefix(p.ImportPath, module+"/")
		if slices.ContainsFunc(testSupport, func(pattern string) bool { return covers(pattern, name) }) {
			continue
		}
		own := layerOf(name)
		if !assert.GreaterOrEqual(t, own, 0, "%s is in no layer: add it here and to docs/architecture.md", name) {
			continue
		}
		for _, path := range p.Imports {
			imported, ours := strings.CutPrefix(path, module+"/")
			if !ours {
				continue
			}
			other := layerOf(imported)
			if !assert.GreaterOrEqual(t, other, own, "%s (%s) imports %s", name, layers[own].name, imported) {
				continue
			}
			assert.False(t, layers[own].name == "pipeline" && layers[other].name == "rules", "%s imports the rules of %s", name, imported)
		}
	}
}
