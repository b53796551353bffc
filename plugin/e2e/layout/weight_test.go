package layout

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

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
