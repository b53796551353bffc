package layout

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Other programs import these rules, and compile all that they depend on.
func TestNodePoolRulesStayLight(t *testing.T) {
	const mostPackages = 420

	out, err := exec.Command("go", "list", "-deps", module+"/checks/nodepool").Output()
	require.NoError(t, err)

	dependencies := strings.Fields(string(out))
	assert.LessOrEqual(t, len(dependencies), mostPackages)
	for _, name := range dependencies {
		heavy := within(name, module+"/internal/model/drain", "sigs.k8s.io/controller-runtime", "k8s.io/client-go")
		require.False(t, heavy, "checks/nodepool depends on %s: let the caller pass in what needs it", name)
	}
}

// A renderer imports this package for one unit test, and gets each of these modules in its go.mod.
func TestRenderRulesStayLight(t *testing.T) {
	const mostModules = 5

	out, err := exec.Command("go", "list", "-deps", "-f", "{{with .Module}}{{if not .Main}}{{.Path}}{{end}}{{end}}", module+"/checks/render").Output()
	require.NoError(t, err)

	modules := slices.Compact(slices.Sorted(strings.FieldsSeq(string(out))))
	require.NotEmpty(t, modules)
	assert.LessOrEqual(t, len(modules), mostModules, "%v", modules)
	for _, name := range modules {
		assert.NotRegexp(t, `cel-go|cel\.dev|protobuf|cobra|k8s\.io`, name)
	}
}
